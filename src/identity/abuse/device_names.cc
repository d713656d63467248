#include "identity/abuse/device_names.h"

#include <charconv>
#include <optional>

#include "platform/base/ids.h"

namespace chepiao {
namespace {

constexpr auto kDigits = std::size_t{16};

std::optional<std::uint64_t> number_in(std::string_view hex) {
  auto value = std::uint64_t{0};
  auto const [end, error] = std::from_chars(hex.data(), hex.data() + hex.size(), value, 16);
  auto const is_whole = error == std::errc{} && end == hex.data() + hex.size();
  return is_whole ? std::optional{value} : std::nullopt;
}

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
  auto const number = number_in(text.substr(0, kDigits));
  auto const seal = number_in(text.substr(kDigits));
  return number && seal && siphash(key_, *number) == *seal ? *number : 0;
}

}  // namespace chepiao
