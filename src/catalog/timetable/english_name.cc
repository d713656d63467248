#include "catalog/timetable/english_name.h"

#include <algorithm>
#include <array>
#include <bitset>
#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "platform/text/ascii.h"
#include "platform/text/text_fold.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

struct translated_ending {
  std::string_view chinese;
  std::string_view pinyin;
  std::string_view english;
};
constexpr auto kTranslatedEndings = std::to_array<translated_ending>({
    {"东", "dong", "East"},
    {"南", "nan", "South"},
    {"西", "xi", "West"},
    {"北", "bei", "North"},
    {"机场", "jichang", "Airport"},
});

// Shortest first, so that a consonant between two vowels begins the next syllable: ji-nan.
constexpr auto kPinyinFinals = std::to_array<std::string_view>(
    {"a",   "e",   "i",   "o",   "u",   "v",   "ai",  "an",   "ao",   "ei",  "en", "er",
     "ia",  "ie",  "in",  "iu",  "ou",  "ua",  "ue",  "ui",   "un",   "uo",  "ve", "ang",
     "eng", "ian", "iao", "ing", "ong", "uai", "uan", "iang", "iong", "uang"});

// A shorter part is no name of its own: 济南 is not "Ji South".
constexpr std::size_t kPartCharactersMin = 2;

std::size_t chinese_characters_in(std::string_view text) {
  auto count = std::size_t{0};
  while (auto const c = take_code_point(text)) {
    count += *c >= U'\u3400' && *c <= U'\u9FFF' ? 1 : 0;
  }
  return count;
}

// In lower case and run together; empty where the importer had only the name to fill it with.
std::string plain_pinyin(station const& s) {
  auto out = folded(s.pinyin);
  std::erase_if(out, [](char c) { return c == ' ' || c == '\'' || c == '-'; });
  auto const is_usable = chinese_characters_in(s.name) > 0 && std::ranges::all_of(out, is_alnum);
  return is_usable ? out : std::string{};
}

bool begins_with_vowel(std::string_view syllable) {
  return syllable.find_first_of("aeo") == 0;
}

// Splits pinyin into one syllable for each character of the name.
class syllable_splitter {
 public:
  // `initials` settle doubtful cases such as yan-an and ya-nan; empty when they are not known.
  syllable_splitter(std::string_view pinyin, std::size_t count, std::string_view initials)
      : pinyin_{pinyin}, count_{count}, initials_{initials} {}

  // Empty when it cannot be done.
  std::vector<std::string_view> split() {
    if (count_ >= kSyllablesMax || pinyin_.size() >= kLettersMax || !split_from(0)) {
      return {};
    }
    return syllables_;
  }

 private:
  static constexpr std::size_t kSyllablesMax = 16;
  static constexpr std::size_t kLettersMax = 96;

  static std::size_t consonant_length(std::string_view text) {
    if (text.starts_with("zh") || text.starts_with("ch") || text.starts_with("sh")) {
      return 2;
    }
    return begins_with_vowel(text) ? 0 : 1;
  }

  bool split_from(std::size_t at) {
    auto const done = syllables_.size();
    auto const rest = pinyin_.substr(at);
    if (done == count_ || rest.empty()) {
      return done == count_ && rest.empty();
    }
    auto tried = tried_[done * kLettersMax + at];
    if (tried || rest.find_first_of("iuv") == 0 ||
        (!initials_.empty() && rest.front() != initials_[done])) {
      return false;
    }
    tried = true;
    auto const consonants = consonant_length(rest);
    for (auto const ending : kPinyinFinals) {
      if (rest.substr(consonants).starts_with(ending)) {
        syllables_.push_back(rest.substr(0, consonants + ending.size()));
        if (split_from(at + syllables_.back().size())) {
          return true;
        }
        syllables_.pop_back();
      }
    }
    return false;
  }

  std::string_view pinyin_;
  std::size_t count_;
  std::string_view initials_;
  std::vector<std::string_view> syllables_;
  std::bitset<kSyllablesMax * kLettersMax> tried_;
};

std::vector<std::string_view> syllables_of(station const& s, std::string_view pinyin) {
  auto const count = chinese_characters_in(s.name);
  auto const initials = lower_case(s.initials);
  auto out = std::vector<std::string_view>{};
  if (initials.size() == count) {
    out = syllable_splitter{pinyin, count, initials}.split();
  }
  return out.empty() ? syllable_splitter{pinyin, count, {}}.split() : out;
}

// "Xi'an"
std::string pinyin_word(std::span<std::string_view const> syllables) {
  auto out = std::string{};
  for (auto const syllable : syllables) {
    out += !out.empty() && begins_with_vowel(syllable) ? "'" : "";
    out += syllable;
  }
  out.front() = to_upper(out.front());
  return out;
}

// How many characters of the name are those of its city.
std::size_t city_characters_in(station const& s) {
  auto city = std::string_view{s.city};
  if (constexpr auto kSuffix = std::string_view{"市"};
      city.ends_with(kSuffix) && !s.name.starts_with(city)) {
    city.remove_suffix(kSuffix.size());
  }
  return s.name.starts_with(city) ? chinese_characters_in(city) : 0;
}

}  // namespace

std::string derived_name(station const& s) {
  auto const pinyin = plain_pinyin(s);
  if (pinyin.empty()) {
    return {};
  }
  auto const syllables = syllables_of(s, pinyin);
  if (syllables.empty()) {
    return pinyin_word(std::array{std::string_view{pinyin}});
  }
  auto const city = city_characters_in(s);
  auto stem = std::span{syllables};
  auto ending = std::string{};
  for (auto const& each : kTranslatedEndings) {
    auto const length = chinese_characters_in(each.chinese);
    if (s.name.ends_with(each.chinese) && pinyin.ends_with(each.pinyin) &&
        stem.size() >= length + std::max(city, kPartCharactersMin)) {
      stem = stem.first(stem.size() - length);
      ending = " " + std::string{each.english};
    }
  }
  if (city > 0 && stem.size() >= city + kPartCharactersMin) {
    return pinyin_word(stem.first(city)) + " " + pinyin_word(stem.subspan(city)) + ending;
  }
  return pinyin_word(stem) + ending;
}

std::string derived_city_name(station const& s) {
  auto const city = city_characters_in(s);
  auto const pinyin = plain_pinyin(s);
  auto const syllables = syllables_of(s, pinyin);
  return city == 0 || syllables.empty() ? std::string{}
                                        : pinyin_word(std::span{syllables}.first(city));
}

std::string english_name(station const& s) {
  if (!s.name_en.empty()) {
    return s.name_en;
  }
  auto derived = derived_name(s);
  return derived.empty() ? s.name : derived;
}

}  // namespace chepiao
