#pragma once

#include "platform/base/clock.h"
#include "platform/http_client/dialer.h"
#include "platform/http_client/resolver.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/service_failures.h"
#include "retail/payment/cashier.h"
#include "retail/payment/combined_payment_port.h"
#include "retail/payment/payment_counter.h"
#include "retail/payment/pipeline_till.h"
#include "retail/payment/rate_limit_retries.h"

namespace chepiao::app {

// Payment providers of a server, its way to them, and a cashier on a thread of its own. All that it
// is given outlives it.
class payment_office {
 public:
  payment_office(outbound::dialer_options,
                 service_failures&,
                 payment_archive,
                 payment::top_up_book*,
                 clock const&);
  ~payment_office();  // stop()

  outbound::caller& client() { return retries_; }  // for the providers
  // Replaces the providers. Open payments and due refunds go on with the new ones. The cashier
  // starts with the first provider. One thread at a time, and not after stop().
  void use(payment::providers);
  pipeline& sales() { return sales_; }
  payment::providers providers() const { return current_.get(); }
  // Whether a payment is open or a refund is due with that provider. Blocks.
  result<bool> has_unfinished(payment::brand);
  payment::till& till() { return till_; }  // of orders and top-ups
  payment::cashier& cashier() { return cashier_; }
  // While the pipeline still answers, and before what calls answer to ends. What is under way is
  // taken up after the next start.
  void stop();

 private:
  milliseconds work();

  pipeline& sales_;
  clock const& time_;
  service_failures& failures_;
  outbound::system_resolver names_;
  outbound::dialer way_out_;
  system_clock real_time_;  // a provider's rate limit does not follow a test clock
  bell_thread retry_worker_{"pay-retry", {.sleep_max = seconds{60}}};
  payment::rate_limit_retries retries_{way_out_, real_time_, [this] { retry_worker_.ring(); }};
  live_value<payment::providers> current_;
  payment::providers providers_;  // the cashier's copy, for its thread only
  api::pipeline_till orders_;
  payment::combined_payment_port till_;
  payment::cashier cashier_;
  bool has_started_ = false;
  bell_thread worker_;
};

}  // namespace chepiao::app
