#include "agency/nlu/place_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "agency/nlu/letters.h"
#include "platform/text/ascii.h"
#include "platform/text/text_fold.h"

namespace chepiao::intents {
namespace {

constexpr auto kWordsMax = 4;                  // of a place in Latin letters
constexpr auto kGuessedFrom = std::size_t{5};  // letters; shorter words are too like each other
constexpr auto kRightOne = std::string_view{"州"};
constexpr auto kWrongOne = std::string_view{"洲"};

struct other_name {
  std::string_view said;
  std::string_view meant;
};
// Old names, and what machines hear.
constexpr auto kOthers = std::to_array<other_name>({{"peking", "北京"},
                                                    {"canton", "广州"},
                                                    {"帝都", "北京"},
                                                    {"魔都", "上海"},
                                                    {"背景", "北京"},
                                                    {"伤害", "上海"}});
constexpr auto kSides = std::to_array<other_name>(
    {{"south", "nan"}, {"west", "xi"}, {"north", "bei"}, {"east", "dong"}});

constexpr auto kSideSounds = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"南", "nan"}, {"西", "xi"}, {"北", "bei"}, {"东", "dong"}});

void add(auto& to, std::string const& key, std::string const& name) {
  if (key.empty()) {
    return;
  }
  auto& known_names = to[key];
  if (std::ranges::find(known_names, name) == known_names.end()) {
    known_names.push_back(name);
  }
}

// With its usual slip of the pen.
void add_chinese(auto& to, std::string const& key, std::string const& name) {
  add(to, key, name);
  if (auto const at = key.find(kRightOne); at != std::string::npos) {
    add(to, std::string{key}.replace(at, kRightOne.size(), kWrongOne), name);
  }
}

// 杭州东 is hangzhoudong, so 杭州 is hangzhou; empty where that cannot be told.
std::string pinyin_of_city(station const& s) {
  for (auto const& [sign, sound] : kSideSounds) {
    if (s.name == s.city + std::string{sign} && s.pinyin.ends_with(sound)) {
      return s.pinyin.substr(0, s.pinyin.size() - sound.size());
    }
  }
  return {};
}

std::string side_of(std::string_view word) {
  auto const* const found = std::ranges::find(kSides, word, &other_name::said);
  return std::string{found == kSides.end() ? word : found->meant};
}

// One letter more, less or other?
bool is_nearly(std::string_view a, std::string_view b) {
  if (a.size() > b.size()) {
    std::swap(a, b);
  }
  if (b.size() - a.size() > 1) {
    return false;
  }
  auto const at = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
  return a.substr(std::min(at + (a.size() == b.size() ? 1 : 0), a.size())) ==
         b.substr(std::min(at + 1, b.size()));
}

}  // namespace

place_words::place_words(timetable const& schedule) {
  for (auto const& each : schedule.stations) {
    add_chinese(names_, folded(each.name), each.name);
    add(names_, each.pinyin, each.name);
    add(initials_, each.initials, each.name);
    if (!each.city.empty()) {
      add_chinese(names_, folded(each.city), each.city);
      add(names_, pinyin_of_city(each), each.city);
    }
  }
  for (auto const& each : kOthers) {
    if (names_.contains(std::string{each.meant})) {
      add(names_, std::string{each.said}, std::string{each.meant});
    }
  }
  for (auto const& each : names_) {
    longest_ = std::max(longest_, each.first.size());
  }
}

place_words::found place_words::read(std::string_view text, bool must_be_place) const {
  if (text.empty()) {
    return {};
  }
  return is_alnum(text.front()) ? read_latin(text, must_be_place) : read_chinese(text);
}

place_words::found place_words::read_chinese(std::string_view text) const {
  for (auto length = std::min(longest_, text.size()); length > first_length(text); --length) {
    auto const known = names_.find(std::string{text.substr(0, length)});
    if (known != names_.end()) {
      return {known->second, length};
    }
  }
  return {};
}

// 'Xi'an', 'shang hai', 'Beijing South'
place_words::found place_words::read_latin(std::string_view text, bool must_be_place) const {
  auto out = found{};
  auto joined = std::string{};
  auto at = std::size_t{0};
  for (auto i = 0; i < kWordsMax && at < text.size() && is_alnum(text[at]); ++i) {
    auto const length = latin_length(text.substr(at));
    joined += side_of(text.substr(at, length));
    at += length;
    if (auto const known = names_.find(joined); known != names_.end()) {
      out = {known->second, at};
    }
    at += at < text.size() && (text[at] == ' ' || text[at] == '\'') ? 1 : 0;
  }
  if (out.length > 0 || !must_be_place) {
    return out;
  }
  auto const word = text.substr(0, latin_length(text));
  auto const known = initials_.find(std::string{word});
  return known != initials_.end() ? found{known->second, word.size()} : nearly(word);
}

place_words::found place_words::nearly(std::string_view word) const {
  auto out = found{};
  if (word.size() < kGuessedFrom) {
    return out;
  }
  for (auto const& [key, known_names] : names_) {
    if (is_alnum(key.front()) && is_nearly(key, word)) {
      out.names.insert(out.names.end(), known_names.begin(), known_names.end());
    }
  }
  std::ranges::sort(out.names);  // the table has no order of its own
  out.length = out.names.empty() ? 0 : word.size();
  return out;
}

}  // namespace chepiao::intents
