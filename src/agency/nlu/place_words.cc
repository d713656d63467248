#include "agency/nlu/place_words.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include "agency/nlu/letters.h"
#include "agency/nlu/phrases.h"
#include "catalog/timetable/place_index.h"
#include "platform/text/ascii.h"
#include "platform/text/utf8.h"

namespace chepiao::intents {
namespace {

// A part of a place is a Chinese character or a word in letters.
constexpr auto kPlacePartsMax = std::size_t{12};
constexpr auto kGuessedFrom = std::size_t{5};  // letters; shorter words are too like each other

// Old names, nicknames, and what speech recognition and input methods get wrong.
constexpr auto kOtherSpellings = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"peking", "北京"},
    {"canton", "广州"},
    {"帝都", "北京"},
    {"魔都", "上海"},
    {"背景", "北京"},
    {"伤害", "上海"},
    {"洲", "州"},
});

std::vector<place_match> places_called(place_index const& index, std::string_view text) {
  auto found = index.called(text);
  for (auto const& [said, meant] : kOtherSpellings) {
    if (auto const at = text.find(said); found.empty() && at != std::string_view::npos) {
      found = index.called(std::string{text}.replace(at, said.size(), meant));
    }
  }
  return found;
}

place_read read_as(std::vector<place_match> const& places, std::size_t length) {
  auto out = place_read{.names = {}, .length = places.empty() ? 0 : length};
  for (auto const& each : places) {
    out.names.push_back(each.code);
  }
  return out;
}

char32_t first_code_point(std::string_view text) {
  return take_code_point(text).value_or(0);
}

bool begins_with_chinese(std::string_view text) {
  auto const c = first_code_point(text);
  return c >= U'\u3040' && c < U'\uFE00';
}

// In bytes: one Chinese character, or a word in an alphabet. 0 at a blank or punctuation.
std::size_t part_length(std::string_view text) {
  if (begins_with_chinese(text)) {
    return first_length(text);
  }
  auto rest = text;
  for (auto c = first_code_point(rest);
       c < 0x80 ? is_alnum(static_cast<char>(c)) : c >= U'\u00C0' && c < U'\u2000';
       c = first_code_point(rest)) {
    rest.remove_prefix(first_length(rest));
  }
  return text.size() - rest.size();
}

// The lengths at which a name at the start of the text may end, shortest first.
std::vector<std::size_t> possible_ends(std::string_view text) {
  constexpr auto kApostrophe = std::string_view{"’"};
  auto out = std::vector<std::size_t>{};
  auto at = std::size_t{0};
  while (out.size() < kPlacePartsMax && part_length(text.substr(at)) > 0) {
    at += part_length(text.substr(at));
    out.push_back(at);
    at += text.substr(at).starts_with(kApostrophe) ? kApostrophe.size() : 0;
    at = std::min(text.find_first_not_of(" '.-()/", at), text.size());
  }
  return out;
}

// Does the end of a name belong to what follows? "北京 南京" does not begin with 北京南, "beijing
// xi'an" with 北京西, or "北京站票" with 北京站.
bool takes_from_next_word(place_index const& index, std::string_view text, std::size_t length) {
  auto const name = text.substr(0, length);
  if (name.ends_with("站") && text.substr(length).starts_with("票")) {
    return true;
  }
  auto const gap = name.find_last_of(" -/");
  if (gap == std::string_view::npos) {
    return false;
  }
  auto const next = text.substr(gap + 1);
  auto const after = text.substr(length);
  if (begins_with_chinese(next) && begins_with_chinese(after) && read_phrase(after).length == 0) {
    return true;
  }
  return std::ranges::any_of(possible_ends(next), [&](std::size_t end) {
    return gap + 1 + end > length && !places_called(index, next.substr(0, end)).empty();
  });
}

}  // namespace

place_read read_place(timetable const& schedule, std::string_view text, bool must_be_place) {
  auto const& index = place_index_of(schedule);
  auto const ends = possible_ends(text);
  for (auto const length : ends | std::views::reverse) {
    if (length == first_length(text) && begins_with_chinese(text)) {
      break;  // one character is far more often a word than a station
    }
    auto const places = places_called(index, text.substr(0, length));
    if (!places.empty() && !takes_from_next_word(index, text, length)) {
      return read_as(places, length);
    }
  }
  if (!must_be_place || ends.empty()) {
    return {};
  }
  auto const word = text.substr(0, ends.front());
  auto places = index.abbreviated(word);
  if (places.empty() && word.size() >= kGuessedFrom) {
    places = index.misspelled(word);
  }
  return read_as(places, word.size());
}

}  // namespace chepiao::intents
