#include "server/common/quote_token.h"

#include <charconv>

#include "platform/base/ids.h"
#include "server/common/signed_digits.h"

namespace chepiao::api {
namespace {

constexpr auto kNumbers = std::size_t{4};
constexpr auto kHexDigits = std::size_t{16};  // of one number

std::string promise_of(quoted_cost const& cost) {
  auto out = std::string{};
  for (auto const number : {count(cost.to_pay), count(cost.to_return), count(cost.fee),
                            std::int64_t{cost.valid_until.time_since_epoch().count()}}) {
    append_hex(out, static_cast<std::uint64_t>(number));
  }
  return out;
}

}  // namespace

std::string token_of(keyed_hash const& key, std::string_view subject, quoted_cost const& cost) {
  return signed_digits(key, subject, promise_of(cost));
}

std::optional<quoted_cost> cost_in(keyed_hash const& key,
                                   std::string_view subject,
                                   std::string_view token) {
  auto const promise = digits_in(key, subject, token, kNumbers * kHexDigits);
  if (!promise) {
    return std::nullopt;
  }
  auto const number = [&](std::size_t i) {
    auto const digits = promise->substr(i * kHexDigits, kHexDigits);
    auto value = std::uint64_t{0};
    std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
    return static_cast<std::int64_t>(value);
  };
  return quoted_cost{.to_pay = minor_units{number(0)},
                     .to_return = minor_units{number(1)},
                     .fee = minor_units{number(2)},
                     .valid_until = instant{milliseconds{number(3)}}};
}

}  // namespace chepiao::api
