#include "identity/accounts/scope.h"

#include <algorithm>

#include "platform/text/text.h"

namespace chepiao {
namespace {

constexpr auto kLevelsMax = 4;
constexpr auto kPartNameMax = std::size_t{32};

bool is_part_name(std::string_view text) {
  return !text.empty() && text.size() <= kPartNameMax &&
         std::ranges::all_of(text, [](char c) { return is_lower(c) || is_digit(c) || c == '-'; });
}

}  // namespace

std::optional<scope> scope::parse(std::string_view text) {
  if (text == "/") {
    return scope{};
  }
  auto rest = text;
  for (auto level = 0; !rest.empty(); ++level) {
    if (level == kLevelsMax || rest.front() != '/') {
      return std::nullopt;
    }
    rest.remove_prefix(1);
    auto const end = std::min(rest.find('/'), rest.size());
    if (!is_part_name(rest.substr(0, end))) {
      return std::nullopt;
    }
    rest.remove_prefix(end);
  }
  return text.empty() ? std::nullopt : std::optional{scope{text}};
}

bool scope::contains(scope const& other) const {
  return text_ == "/" || other.text_ == text_ ||
         (other.text_.starts_with(text_) && other.text_[text_.size()] == '/');
}

}  // namespace chepiao
