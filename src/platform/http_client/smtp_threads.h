#pragma once

#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "platform/http_client/dialer.h"
#include "platform/http_client/trip.h"

namespace chepiao::outbound {

// The threads of a dialer's SMTP transfers, one for each connection, because libcurl blocks until a
// mail server has accepted the message. A thread keeps its connection for the next transfer, and
// there are no more threads than transfers were ever under way at once. Any thread.
class smtp_threads {
 public:
  using on_end = std::function<void(trip&, std::expected<int, no_answer>)>;

  // Both outlive it.
  smtp_threads(dialer_options const&, resolver&, on_end);
  ~smtp_threads();  // stop()
  smtp_threads(smtp_threads const&) = delete;
  smtp_threads& operator=(smtp_threads const&) = delete;

  void run(std::unique_ptr<trip>);  // never blocks
  // Breaks off what is under way. Idempotent; one thread at a time, and not from `on_end`.
  void stop();

 private:
  class worker;

  dialer_options const& options_;
  resolver& names_;
  on_end const on_end_;

  std::mutex mutex_;  // also for the workers' shared fields
  std::vector<std::unique_ptr<worker>> workers_;
  std::vector<worker*> idle_;  // the next to be used is last
  bool is_stopping_ = false;
};

}  // namespace chepiao::outbound
