#include "agency/dispatch/ids.h"

#include <algorithm>

namespace chepiao::agency {
namespace {

constexpr bool is_capital(char c) {
  return c >= 'A' && c <= 'Z';
}
constexpr bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

}  // namespace

std::optional<office_no> office_no::parse(std::string_view text) {
  auto out = office_no{};
  if (text.size() != out.code.size() || !std::ranges::all_of(text.substr(0, 3), is_capital) ||
      !std::ranges::all_of(text.substr(3), is_digit)) {
    return std::nullopt;
  }
  std::ranges::copy(text, out.code.begin());
  return out;
}

std::optional<locator> locator::parse(std::string_view text) {
  auto out = locator{};
  if (text.size() != out.code.size() || !is_capital(text.front()) ||
      !std::ranges::all_of(text, [](char c) { return is_capital(c) || is_digit(c); })) {
    return std::nullopt;
  }
  std::ranges::copy(text, out.code.begin());
  return out;
}

}  // namespace chepiao::agency
