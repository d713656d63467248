#pragma once

#include <chrono>
#include <cstddef>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/runtime/backoff.h"

namespace chepiao::payment {

// How long until something is asked again. WeChat Pay recommends about this for refunds: each
// minute, then ever less often (https://pay.weixin.qq.com/doc/v3/partner/4012759733). Up to a
// quarter more by the payment's number, so that what failed together does not come back together.
inline milliseconds back_off(std::size_t tries, payment_id of) {
  using std::chrono::minutes;
  constexpr auto kDelays =
      backoff_schedule{seconds{15}, seconds{30}, minutes{1},  minutes{2}, minutes{5},
                       minutes{10}, minutes{20}, minutes{30}, minutes{60}};
  auto const delay = kDelays.delay(tries);
  return delay + delay * static_cast<int>(of.low % 64) / 256;
}

}  // namespace chepiao::payment
