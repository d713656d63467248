#pragma once

#include <string_view>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/crypto/hash.h"

namespace chepiao::api {

// Of who asks, for which order, under which key: whoever repeats a request gets the same payment.
inline payment_id payment_named(account_id who, order_id order, std::string_view key) {
  auto text = byte_writer{};
  text.put(who);
  text.put(order.high);
  text.put(order.low);
  text.put_text(key);
  auto const digest = sha256_of(text.bytes());
  auto in = byte_reader{digest};
  auto const high = in.get<std::uint64_t>();
  return {high, in.get<std::uint64_t>()};
}

}  // namespace chepiao::api
