#pragma once

#include <chrono>
#include <cstdint>

#include "retail/payment/provider.h"

// The days of the providers' bills: Beijing's for the Chinese providers, and UTC's for Stripe.

namespace chepiao::payment {

inline instant bill_day_start(brand by, service_day day) {
  auto const zone = by == brand::stripe ? seconds{0} : seconds{8 * 3600};
  return instant{std::chrono::days{day.days}} - zone;
}

inline service_day bill_day_of(brand by, instant time) {
  auto const days =
      std::chrono::floor<std::chrono::days>(time - bill_day_start(by, service_day{0}));
  return service_day{static_cast<std::int32_t>(days.count())};
}

// Stripe lists a day while it runs. The others report a bill that is not ready as an empty one.
inline instant bill_ready_at(brand by, service_day day) {
  return bill_day_start(by, day) + std::chrono::hours{by == brand::stripe ? 0 : 36};
}

}  // namespace chepiao::payment
