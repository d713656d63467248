#include "retail/waiting_room/admission_seal.h"

#include <charconv>

#include "platform/crypto/hash.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::api {
namespace {

constexpr auto kSealNumbers = std::size_t{3};
constexpr auto kSealDigits = std::size_t{16};  // of one number
constexpr auto kPromiseSize = kSealNumbers * kSealDigits;
constexpr auto kTokenSize = kPromiseSize + 2 * sizeof(digest128);

std::string signature_of(keyed_hash const& key, account_id account, std::string_view promise) {
  auto text = std::string{promise};
  append_hex(text, std::to_underlying(account));
  return to_hex(first_half(key.of(bytes_of(text))));
}

std::uint64_t number_in(std::string_view promise, std::size_t i) {
  auto const digits = promise.substr(i * kSealDigits, kSealDigits);
  auto value = std::uint64_t{0};
  std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
  return value;
}

}  // namespace

admission_seal::admission_seal(digest256 const& hall_key)
    : key_{hmac_sha256(hall_key, bytes_of("admission"))} {}

std::string admission_seal::token_of(account_id account, let_in who) const {
  auto out = std::string{};
  out.reserve(kTokenSize);
  append_hex(out, std::to_underlying(who.sale));
  append_hex(out, who.place);
  append_hex(out, static_cast<std::uint64_t>(who.good_until.time_since_epoch().count()));
  return out + signature_of(key_, account, out);
}

std::optional<let_in> admission_seal::read(account_id account, std::string_view token) const {
  if (token.size() != kTokenSize) {
    return std::nullopt;
  }
  auto const promise = token.substr(0, kPromiseSize);
  auto const expected = signature_of(key_, account, promise);
  if (!equal_in_constant_time(bytes_of(expected), bytes_of(token.substr(kPromiseSize)))) {
    return std::nullopt;
  }
  return let_in{
      .sale = sale_id{number_in(promise, 0)},
      .place = static_cast<std::uint32_t>(number_in(promise, 1)),
      .good_until = instant{milliseconds{static_cast<std::int64_t>(number_in(promise, 2))}}};
}

}  // namespace chepiao::api
