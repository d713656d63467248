#include "retail/payment/chinese.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

#include <fmt/format.h>

#include "platform/text/ascii.h"

namespace chepiao::payment {
namespace {

constexpr auto kWholeYuanMax = std::int64_t{1'000'000'000'000};

}  // namespace

std::string to_yuan(minor_units amount) {
  return fmt::format("{}.{:02}", count(amount) / 100, count(amount) % 100);
}

std::optional<minor_units> from_yuan(std::string_view text) {
  auto const point = std::min(text.find('.'), text.size());
  auto const whole = text.substr(0, point);
  auto const part = text.substr(std::min(point + 1, text.size()));
  if (whole.empty() || !std::ranges::all_of(whole, is_digit) ||
      !std::ranges::all_of(part, is_digit) || part.size() > 2 ||
      (point < text.size() && part.empty())) {
    return std::nullopt;
  }
  auto yuan = std::int64_t{0};
  if (std::from_chars(whole.data(), whole.data() + whole.size(), yuan).ec != std::errc{} ||
      yuan > kWholeYuanMax) {
    return std::nullopt;
  }
  auto fen = std::int64_t{0};
  for (auto i = std::size_t{0}; i < 2; ++i) {
    fen = fen * 10 + (i < part.size() ? part[i] - '0' : 0);
  }
  return minor_units{yuan * 100 + fen};
}

std::string to_beijing_time(instant t) {
  auto text = to_rfc3339(t, kBeijing);  // "2026-11-22T08:00:00+08:00"
  text.resize(std::string_view{"2026-11-22T08:00:00"}.size());
  text[10] = ' ';
  return text;
}

}  // namespace chepiao::payment
