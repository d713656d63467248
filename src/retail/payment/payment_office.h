#pragma once

#include <filesystem>

#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/http_client/dialer.h"
#include "platform/http_client/resolver.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/service_failures.h"
#include "retail/payment/cashier.h"
#include "retail/payment/combined_payment_port.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/pipeline_till.h"

namespace chepiao::app {

// Payment providers of a server, its way to them, and a cashier on a thread of its own. All that it
// is given outlives it.
class payment_office {
 public:
  // Throws std::runtime_error for settings that are wrong (payment/set_up.h).
  payment_office(std::filesystem::path const& settings,
                 std::filesystem::path const& trusted_certificates,
                 service_failures&,
                 payment_archive,
                 payment::top_up_book*,
                 io&,
                 clock const&,
                 rng&);
  ~payment_office();  // stop()

  payment::providers const& providers() const { return providers_; }
  payment::cashier& cashier() { return cashier_; }
  // While the pipeline still answers, and before what calls answer to ends. What is under way is
  // taken up after the next start.
  void stop();

 private:
  milliseconds work();

  clock const& time_;
  outbound::system_resolver names_;
  outbound::dialer way_out_;
  payment::providers providers_;
  api::pipeline_till orders_;
  payment::combined_payment_port till_;
  payment::cashier cashier_;
  bell_thread worker_;
};

}  // namespace chepiao::app
