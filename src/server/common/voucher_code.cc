#include "server/common/voucher_code.h"

#include <cstdint>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/text/ascii.h"
#include "platform/text/half_width.h"

namespace chepiao::api {
namespace {

__extension__ using code_bits = unsigned __int128;

constexpr auto kCrockfordDigits = std::string_view{"0123456789ABCDEFGHJKMNPQRSTVWXYZ"};
constexpr auto kVoucherDigits = 20U;
constexpr auto kVoucherSignatureBits = kVoucherDigits * 5 - 64;

code_bits signed_voucher(keyed_hash const& key, voucher_id id) {
  auto text = byte_writer{};
  text.put_text("voucher code");
  text.put(id);
  auto const digest = key.of(text.bytes());
  auto const signature = byte_reader{digest}.get<std::uint64_t>() >> (64 - kVoucherSignatureBits);
  return code_bits{std::to_underlying(id)} << kVoucherSignatureBits | signature;
}

}  // namespace

std::string voucher_code(keyed_hash const& key, voucher_id id) {
  auto const bits = signed_voucher(key, id);
  auto out = std::string{};
  for (auto i = 0U; i < kVoucherDigits; ++i) {
    out += i > 0 && i % 4 == 0 ? "-" : "";
    out += kCrockfordDigits[static_cast<std::size_t>(bits >> (5 * (kVoucherDigits - 1 - i)) & 31U)];
  }
  return out;
}

std::optional<voucher_id> parse_voucher_code(keyed_hash const& key, std::string_view typed) {
  auto bits = code_bits{0};
  auto digits = 0U;
  for (auto const c : upper_case(half_width(typed))) {
    if (!is_alnum(c)) {
      continue;
    }
    auto const meant = c == 'O' ? '0' : c == 'I' || c == 'L' ? '1' : c;
    auto const digit = kCrockfordDigits.find(meant);
    if (digit == std::string_view::npos || ++digits > kVoucherDigits) {
      return std::nullopt;
    }
    bits = bits << 5U | digit;
  }
  auto const id = voucher_id{static_cast<std::uint64_t>(bits >> kVoucherSignatureBits)};
  return digits == kVoucherDigits && bits == signed_voucher(key, id) ? std::optional{id}
                                                                     : std::nullopt;
}

}  // namespace chepiao::api
