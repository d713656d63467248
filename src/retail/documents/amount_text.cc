#include "retail/documents/amount_text.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <string_view>

#include <fmt/format.h>

namespace chepiao {

bool has_cents(currency const& money) {
  // Those of ISO 4217 that have no smaller unit and are likely here.
  constexpr auto kWhole = std::array<std::string_view, 4>{"JPY", "KRW", "VND", "CLP"};
  return std::ranges::find(kWhole, money.text()) == kWhole.end();
}

std::string amount_text(minor_units amount, currency const& money) {
  if (!has_cents(money)) {
    return fmt::format("{}", count(amount));
  }
  auto const whole = std::abs(count(amount));
  return fmt::format("{}{}.{:02}", count(amount) < 0 ? "-" : "", whole / 100, whole % 100);
}

}  // namespace chepiao
