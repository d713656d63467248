#pragma once

#include <memory>

#include "retail/payment/payment_counter.h"
#include "retail/payment/set_up.h"
#include "server/wiring/platform_modules.h"

namespace chepiao::app {

// The payment methods that a follower's public settings list. The providers are never called.
class offered_payments {
 public:
  explicit offered_payments(module_environment const& env) {
    using sandbox = api::payment_counter::sandbox;
    auto const play = env.config.sandbox ? sandbox::open : sandbox::shut;
    counter = api::payment_counter{play};
    if (auto const& file = env.config.arguments.payments) {
      client_ = std::make_unique<client_module>(outbound::dialer_options{});
      providers_ = payment::load_providers(*file, env.files, client_->dialer, env.time, env.random);
      counter = {providers_, play};
    }
  }

  api::payment_counter counter;

 private:
  std::unique_ptr<client_module> client_;
  payment::providers providers_;
};

}  // namespace chepiao::app
