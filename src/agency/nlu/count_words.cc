#include "agency/nlu/count_words.h"

#include <array>
#include <cstdint>

#include "agency/nlu/letters.h"

namespace chepiao::intents {
namespace {

constexpr auto kCountMax = std::uint32_t{99};
constexpr auto kUnits = std::to_array<std::string_view>(
    {"张", "个人", "位", "人", "名", " tickets", " ticket", " seats", " seat", " people",
     " persons", " person", " passengers", " passenger", " adults", " adult"});
constexpr auto kEnglish = std::to_array<std::string_view>(
    {"one", "two", "three", "four", "five", "six", "seven", "eight", "nine"});

number_read read_english(std::string_view text) {
  for (auto i = std::uint32_t{0}; i < kEnglish.size(); ++i) {
    if (begins_with_word(text, kEnglish[i])) {
      return {i + 1, kEnglish[i].size()};
    }
  }
  return {};
}

}  // namespace

number_read read_count(std::string_view text) {
  constexpr auto kFor = std::string_view{"for "};
  auto const says_for = text.starts_with(kFor);
  auto const begin = says_for ? kFor.size() : 0;
  auto number = read_number(text.substr(begin));
  number = number.length > 0 ? number : read_english(text.substr(begin));
  if (number.length == 0 || number.value == 0 || number.value > kCountMax) {
    return {};
  }
  auto const end = begin + number.length;
  for (auto const unit : kUnits) {
    if (begins_with_word(text.substr(end), unit)) {
      return {number.value, end + unit.size()};
    }
  }
  auto const is_whole = end == text.size() || text.substr(end).find_first_of(",.;") == 0;
  return says_for && is_whole ? number_read{number.value, end} : number_read{};
}

}  // namespace chepiao::intents
