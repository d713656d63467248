#include "agency/directory/amount.h"

#include <algorithm>

#include <fmt/format.h>

#include "agency/directory/limits.h"
#include "platform/text/text.h"

namespace chepiao::offices {
namespace {

constexpr auto kFinePerUnit = std::int64_t{10'000};
constexpr auto kDigitsBehind = std::size_t{4};
constexpr auto kDigitsBefore = std::size_t{9};

bool are_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

}  // namespace

std::string to_text(agency::fine_units amount) {
  auto const all = agency::count(amount);
  auto const size = all < 0 ? -all : all;
  return fmt::format("{}{}.{:04}", all < 0 ? "-" : "", size / kFinePerUnit, size % kFinePerUnit);
}

std::optional<agency::fine_units> amount_in(std::string_view text) {
  auto const is_negative = text.starts_with('-');
  text.remove_prefix(is_negative ? 1 : 0);
  auto const point = text.find('.');
  auto const before = text.substr(0, point);
  auto const has_point = point != std::string_view::npos;
  auto behind = has_point ? std::string{text.substr(point + 1)} : std::string{"0"};
  if (!are_digits(before) || before.size() > kDigitsBefore || !are_digits(behind) ||
      behind.size() > kDigitsBehind) {
    return std::nullopt;
  }
  behind.resize(kDigitsBehind, '0');
  auto sum = std::int64_t{0};
  for (auto const digit : std::string{before} + behind) {
    sum = sum * 10 + (digit - '0');
  }
  auto const out = agency::fine_units{is_negative ? -sum : sum};
  return sum <= agency::count(kAmountMax) ? std::optional{out} : std::nullopt;
}

}  // namespace chepiao::offices
