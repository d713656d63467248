#include "identity/abuse/device_names.h"

#include <optional>

#include "platform/base/ids.h"
#include "platform/text/scan.h"

namespace chepiao {
namespace {

constexpr auto kDigits = std::size_t{16};

}  // namespace

std::string device_names::fresh(rng& chance) const {
  auto const number = chance.next_u64() | 1U;
  auto text = std::string{};
  append_hex(text, number);
  append_hex(text, siphash(key_, number));
  return text;
}

std::uint64_t device_names::read(std::string_view text) const {
  if (text.size() != 2 * kDigits) {
    return 0;
  }
  auto const number = parse_integer<std::uint64_t>(text.substr(0, kDigits), 16);
  auto const seal = parse_integer<std::uint64_t>(text.substr(kDigits), 16);
  return number && seal && siphash(key_, *number) == *seal ? *number : 0;
}

}  // namespace chepiao
