#include "agency/host/words.h"

#include <algorithm>

#include "platform/text/ascii.h"
#include "platform/text/text.h"

namespace chepiao::host {

std::vector<std::string_view> pieces(std::string_view text, char separator) {
  auto out = std::vector<std::string_view>{};
  for (;;) {
    auto const end = text.find(separator);
    out.push_back(trimmed(text.substr(0, end)));
    if (end == std::string_view::npos) {
      return out;
    }
    text.remove_prefix(end + 1);
  }
}

std::optional<int> number_in(std::string_view text) {
  constexpr auto kDigitsMax = std::size_t{6};
  if (text.empty() || text.size() > kDigitsMax || !std::ranges::all_of(text, is_digit)) {
    return std::nullopt;
  }
  auto value = 0;
  for (auto const c : text) {
    value = value * 10 + (c - '0');
  }
  return value;
}

bool take_word(std::string_view& text, std::string_view word) {
  constexpr auto kSeparators = std::string_view{" :/"};
  if (!text.starts_with(word)) {
    return false;
  }
  auto const rest = text.substr(word.size());
  if (!rest.empty() && !kSeparators.contains(rest.front())) {
    return false;
  }
  text = rest.substr(std::min(rest.find_first_not_of(kSeparators), rest.size()));
  return true;
}

namespace {

int take_number_after(std::string_view mark, std::string_view& text) {
  auto const at = text.rfind(mark);
  if (at == std::string_view::npos) {
    return 0;
  }
  auto const number = number_in(trimmed(text.substr(at + mark.size())));
  if (!number) {
    return 0;
  }
  text = trimmed(text.substr(0, at));
  return *number;
}

}  // namespace

int take_person(std::string_view& text) {
  return take_number_after("/P", text);
}

int take_segment(std::string_view& text) {
  return take_number_after("/S", text);
}

}  // namespace chepiao::host
