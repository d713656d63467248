#pragma once

#include <functional>
#include <memory>

#include "platform/base/instant.h"
#include "retail/payment/provider.h"
#include "retail/payment/till.h"

namespace chepiao::payment {

// Polls one provider for reversals whose notifications were lost, and records them one at a time.
// Every hour it lists the new refunds and the disputes; at the start and once a day, all refunds
// that can still fail. For one thread. Callbacks may outlive it.
class reversal_scan {
 public:
  // `wake` is called on any thread when work() has more to do.
  reversal_scan(brand, std::function<void()> wake);

  void work(provider&, till&, instant now);
  // When work() is due again.
  instant next() const;

 private:
  struct progress;

  void list(provider&, instant since);
  void record(till&, reversal_report const&);

  brand by_;
  std::shared_ptr<progress> progress_;
  instant next_scan_{};
  instant next_full_scan_{};
  instant scanned_since_{};  // where the last scan began to list
  instant scanned_at_{};
};

}  // namespace chepiao::payment
