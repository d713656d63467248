#include "agency/dispatch/ids.h"

#include <algorithm>

#include "platform/text/ascii.h"

namespace chepiao::agency {

std::optional<office_no> office_no::parse(std::string_view text) {
  auto out = office_no{};
  if (text.size() != out.code.size() || !std::ranges::all_of(text.substr(0, 3), is_upper) ||
      !std::ranges::all_of(text.substr(3), is_digit)) {
    return std::nullopt;
  }
  std::ranges::copy(text, out.code.begin());
  return out;
}

std::optional<locator> locator::parse(std::string_view text) {
  auto out = locator{};
  if ((text.size() != out.code.size() && text.size() + 1 != out.code.size()) ||
      !std::ranges::all_of(text, [](char c) { return is_upper(c) || is_digit(c); })) {
    return std::nullopt;
  }
  std::ranges::copy(text, out.code.begin());
  return out;
}

std::optional<locator> locator::parse_rail(std::string_view text) {
  return text.size() == locator{}.code.size() && is_upper(text.front()) ? parse(text)
                                                                        : std::nullopt;
}

}  // namespace chepiao::agency
