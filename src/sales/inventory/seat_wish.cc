#include "sales/inventory/seat_wish.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <utility>

#include "platform/text/ascii.h"

namespace chepiao {
namespace {

constexpr auto kTextMax = std::size_t{200};

constexpr auto kKindWords = std::to_array<std::pair<std::string_view, place_kind>>({
    {"WINDOW", place_kind::window},
    {"MIDDLE", place_kind::middle},
    {"AISLE", place_kind::aisle},
    {"LOWER", place_kind::lower_berth},
    {"UPPER", place_kind::upper_berth},
});

bool read_letters(std::string_view word, seat_wish& into) {
  if (word.empty() || word.size() % 2 != 0) return false;
  for (; !word.empty(); word.remove_prefix(2)) {
    auto const at = seat_wish::lettered{static_cast<std::uint8_t>(word[0] - '0'), word[1]};
    auto const known = (word[0] == '1' || word[0] == '2') && word[1] >= 'A' && word[1] <= 'Z';
    if (!known || into.letters.size() == kTogetherMax ||
        std::ranges::find(into.letters, at) != into.letters.end()) {
      return false;
    }
    into.letters.push_back(at);
  }
  return true;
}

bool read_kind(std::string_view word, seat_wish& into) {
  auto const equals = word.find('=');
  auto const* const found =
      std::ranges::find(kKindWords, word.substr(0, equals), [](auto const& k) { return k.first; });
  if (found == kKindWords.end()) return false;
  auto number = 1U;
  if (equals != std::string_view::npos) {
    auto const digits = word.substr(equals + 1);
    auto const [end, wrong] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (wrong != std::errc{} || end != digits.data() + digits.size()) return false;
  }
  auto& wished = into.kinds[std::to_underlying(found->second)];
  if (number > kTogetherMax - wished) return false;
  wished = static_cast<std::uint8_t>(wished + number);
  return true;
}

bool read_manner(std::string_view word, seat_wish& into) {
  if (word == "STRICTLY") {
    into.how = seat_wish::force::strictly;
  } else if (word == "TOGETHER") {
    into.same_coach = 1;
  } else if (word == "FORWARD" || word == "BACKWARD") {
    into.facing = word == "FORWARD" ? place_facing::forward : place_facing::backward;
  } else {
    return false;
  }
  return true;
}

bool wishes_kinds(seat_wish const& w) {
  return std::ranges::any_of(w.kinds, [](auto n) { return n > 0; });
}

}  // namespace

bool seat_wish::is_empty() const {
  return letters.empty() && !wishes_kinds(*this) && same_coach == 0 &&
         facing == place_facing::unknown;
}

result<seat_wish> parse_seat_wish(std::string_view text) {
  auto const wrong = [] { return refuse(refusal_code::invalid_field, "wish"); };
  if (text.size() > kTextMax) return wrong();
  auto const upper = upper_case(text);
  auto rest = std::string_view{upper};
  auto wish = seat_wish{};
  while (true) {
    auto const start = rest.find_first_not_of(" ,");
    if (start == std::string_view::npos) break;
    rest.remove_prefix(start);
    auto const word = rest.substr(0, rest.find_first_of(" ,"));
    rest.remove_prefix(word.size());
    auto const is_lettered = word.front() >= '0' && word.front() <= '9';
    if (is_lettered ? !read_letters(word, wish)
                    : !read_kind(word, wish) && !read_manner(word, wish)) {
      return wrong();
    }
  }
  if (!wish.letters.empty() && wishes_kinds(wish)) return wrong();
  return wish;
}

}  // namespace chepiao
