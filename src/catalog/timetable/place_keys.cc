#include "catalog/timetable/place_keys.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <stdexcept>
#include <unordered_map>
#include <utility>

#include <unicode/normalizer2.h>
#include <unicode/translit.h>
#include <unicode/uchar.h>
#include <unicode/uniset.h>
#include <unicode/usetiter.h>

#include "platform/text/ascii.h"
#include "platform/text/text_fold.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr UChar32 kDiaeresis = 0x308;
constexpr UChar32 kReplacementCharacter = 0xFFFD;

constexpr auto kAbbreviations = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"saint", "st"},
    {"sankt", "st"},
    {"sint", "st"},
    {"street", "st"},
    {"sainte", "ste"},
    {"avenue", "ave"},
    {"road", "rd"},
    {"mount", "mt"},
    {"fort", "ft"},
    {"junction", "jct"},
    {"centre", "center"},
    {"hauptbahnhof", "hbf"},
});

// Not 高铁站 or 汽车站: a city's high-speed or bus station is seldom the one that bears its name.
constexpr auto kStationSuffixes =
    std::to_array<std::string_view>({"站", "车站", "火车站", "駅", "zhan", "huochezhan", "station",
                                     "railwaystation", "trainstation", "bahnhof"});
constexpr auto kStationPrefixes = std::to_array<std::string_view>({"bahnhof", "garede"});
constexpr auto kCitySuffix = std::string_view{"市"};

// How ü is typed on a keyboard without it: u, ue as in German, or v as in pinyin.
enum class umlaut_style : std::uint8_t { dropped, german, pinyin };

void require_icu(UErrorCode status) {
  if (U_FAILURE(status) != 0) {
    throw std::runtime_error{std::string{"ICU's data cannot be loaded: "} + u_errorName(status)};
  }
}

// A table, because a transliterator is slow and cannot be shared between threads.
std::unordered_map<UChar32, UChar32> read_simplified_characters() {
  auto status = U_ZERO_ERROR;
  auto const rules = std::unique_ptr<icu::Transliterator>{
      icu::Transliterator::createInstance("Hant-Hans", UTRANS_FORWARD, status)};
  require_icu(status);
  auto traditional = icu::UnicodeSet{};
  rules->getSourceSet(traditional);
  auto out = std::unordered_map<UChar32, UChar32>{};
  for (auto each = icu::UnicodeSetIterator{traditional}; each.next() != 0;) {
    auto text = each.getString();
    rules->transliterate(text);
    if (each.isString() == 0 && text.countChar32() == 1) {
      out.emplace(each.getCodepoint(), text.char32At(0));
    }
  }
  return out;
}

UChar32 simplified(UChar32 c) {
  if (u_hasBinaryProperty(c, UCHAR_IDEOGRAPHIC) == 0) {
    return c;
  }
  static auto const table = read_simplified_characters();
  auto const found = table.find(c);
  return found == table.end() ? c : found->second;
}

// Case and width folded, with accents as characters of their own.
icu::UnicodeString decomposed(std::string_view text) {
  auto status = U_ZERO_ERROR;
  auto const* const form =
      icu::Normalizer2::getInstance(nullptr, "nfkc_cf", UNORM2_DECOMPOSE, status);
  require_icu(status);
  auto out = form->normalize(icu::UnicodeString::fromUTF8(text), status);
  require_icu(status);
  return out;
}

// Modifier letters and accents. The marks of Thai, Hindi and other scripts are vowels, and stay.
bool is_accent(UChar32 c) {
  return c >= 0x2B0 && c <= 0x36F;
}

// A garbled character stays, so that 北京 and one of them is not taken for 北京.
bool belongs_to_word(UChar32 c) {
  return (U_GET_GC_MASK(c) & (U_GC_L_MASK | U_GC_M_MASK | U_GC_N_MASK)) != 0 ||
         c == kReplacementCharacter;
}

void spell_umlaut(std::string& word, umlaut_style style) {
  if (style == umlaut_style::pinyin && word.ends_with('u')) {
    word.back() = 'v';
  } else if (style == umlaut_style::german &&
             (word.ends_with('a') || word.ends_with('o') || word.ends_with('u'))) {
    word += 'e';
  }
}

std::vector<std::string> split_words(icu::UnicodeString const& text, umlaut_style style) {
  auto out = std::vector<std::string>{};
  auto word = std::string{};
  auto const end_word = [&] {
    if (!word.empty()) {
      out.push_back(folded(word));  // for letters that do not decompose: ø, ł, æ
      word.clear();
    }
  };
  for (auto at = 0; at < text.length(); at = text.moveIndex32(at, 1)) {
    auto const c = text.char32At(at);
    if (c == kDiaeresis) {
      spell_umlaut(word, style);
    } else if (!is_accent(c) && belongs_to_word(c)) {
      icu::UnicodeString{simplified(c)}.toUTF8String(word);
    } else if (!is_accent(c)) {
      end_word();
    }
  }
  end_word();
  return out;
}

std::string_view abbreviation_of(std::string_view word) {
  for (auto const& [whole, abbreviation] : kAbbreviations) {
    if (whole == word) {
      return abbreviation;
    }
  }
  return word;
}

void add_distinct_key(std::vector<std::string>& keys, std::string_view key) {
  if (!key.empty() && std::ranges::find(keys, key) == keys.end()) {
    keys.emplace_back(key);
  }
}

}  // namespace

std::vector<std::string> place_words_of(std::string_view text) {
  return split_words(decomposed(text), umlaut_style::dropped);
}

std::vector<std::string> place_keys(std::string_view text) {
  auto const characters = decomposed(text);
  auto out = std::vector<std::string>{};
  for (auto const style : {umlaut_style::dropped, umlaut_style::german, umlaut_style::pinyin}) {
    auto whole = std::string{};
    auto abbreviated = std::string{};
    for (auto const& word : split_words(characters, style)) {
      whole += word;
      abbreviated += abbreviation_of(word);
    }
    add_distinct_key(out, whole);
    add_distinct_key(out, abbreviated);
    if (characters.indexOf(kDiaeresis) < 0) {
      break;
    }
  }
  return out;
}

std::vector<std::string> without_station_word(std::span<std::string const> keys) {
  auto out = std::vector<std::string>{};
  for (std::string_view const key : keys) {
    for (auto const suffix : kStationSuffixes) {
      if (key.ends_with(suffix)) {
        add_distinct_key(out, key.substr(0, key.size() - suffix.size()));
      }
    }
    for (auto const prefix : kStationPrefixes) {
      if (key.starts_with(prefix)) {
        add_distinct_key(out, key.substr(prefix.size()));
      }
    }
  }
  return out;
}

std::vector<std::string> without_city_word(std::span<std::string const> keys) {
  auto out = std::vector<std::string>{};
  for (std::string_view const key : keys) {
    if (key.ends_with(kCitySuffix)) {
      add_distinct_key(out, key.substr(0, key.size() - kCitySuffix.size()));
    }
  }
  return out;
}

std::uint64_t character_bits(std::string_view key) {
  auto bits = std::uint64_t{0};
  while (auto const c = take_code_point(key)) {
    bits |= std::uint64_t{1} << (*c % 64U);
  }
  return bits;
}

std::size_t typing_errors_max(std::string_view key) {
  constexpr auto kLongWord = std::size_t{9};
  auto const length =
      key.size() - static_cast<std::size_t>(std::ranges::count_if(key, is_utf8_continuation));
  auto const shortest = std::size_t{std::ranges::all_of(key, is_alnum) ? 4U : 2U};
  if (length < shortest) {
    return 0;
  }
  return length < kLongWord ? 1 : 2;
}

}  // namespace chepiao
