#include "agency/nlu/number_words.h"

#include <array>
#include <optional>
#include <vector>

#include "agency/nlu/letters.h"

namespace chepiao::intents {
namespace {

constexpr auto kDigitsMax = std::size_t{8};

struct numeral {
  std::string_view text;
  std::uint32_t value;
};
constexpr auto kNumerals = std::to_array<numeral>({{"零", 0},
                                                   {"〇", 0},
                                                   {"一", 1},
                                                   {"幺", 1},
                                                   {"二", 2},
                                                   {"两", 2},
                                                   {"三", 3},
                                                   {"四", 4},
                                                   {"五", 5},
                                                   {"六", 6},
                                                   {"七", 7},
                                                   {"八", 8},
                                                   {"九", 9},
                                                   {"十", 10},
                                                   {"百", 100},
                                                   {"千", 1'000}});

std::optional<numeral> numeral_at(std::string_view text) {
  for (auto const& each : kNumerals) {
    if (text.starts_with(each.text)) {
      return each;
    }
  }
  return std::nullopt;
}

std::uint32_t spelled(std::vector<std::uint32_t> const& digits) {
  auto out = std::uint32_t{0};
  for (auto const each : digits) {
    out = out * 10 + each;
  }
  return out;
}

std::uint32_t counted(std::vector<std::uint32_t> const& parts) {
  auto sum = std::uint32_t{0};
  auto digit = std::uint32_t{0};
  auto unit = std::uint32_t{1};  // of a digit at the end: 一百二 is 120, 一百零二 is not
  for (auto const each : parts) {
    if (each >= 10) {
      sum += (digit == 0 ? 1 : digit) * each;
      unit = each / 10;
      digit = 0;
    } else {
      unit = each == 0 ? 1 : unit;
      digit = each;
    }
  }
  return sum + digit * unit;
}

number_read read_digits(std::string_view text) {
  auto out = number_read{};
  while (out.length < text.size() && is_digit(text[out.length])) {
    if (out.length == kDigitsMax) {
      return {};
    }
    out.value = out.value * 10 + static_cast<std::uint32_t>(text[out.length] - '0');
    ++out.length;
  }
  return out;
}

}  // namespace

number_read read_number(std::string_view text) {
  if (!text.empty() && is_digit(text.front())) {
    return read_digits(text);
  }
  auto parts = std::vector<std::uint32_t>{};
  auto length = std::size_t{0};
  auto last = std::size_t{0};
  auto has_units = false;
  while (parts.size() < kDigitsMax) {
    auto const next = numeral_at(text.substr(length));
    if (!next || (next->text == "两" && !parts.empty() && !has_units)) {
      break;  // 一两张 is "one, two of them"
    }
    parts.push_back(next->value);
    has_units = has_units || next->value >= 10;
    last = next->text.size();
    length += last;
  }
  if (parts.size() > 1 && text.substr(length).starts_with("等")) {
    parts.pop_back();
    length -= last;
  }
  if (parts.empty()) {
    return {};
  }
  return {has_units ? counted(parts) : spelled(parts), length};
}

}  // namespace chepiao::intents
