#include "platform/base/tax.h"

#include <algorithm>

#include "platform/base/proportional_shares.h"

namespace chepiao {

minor_units without_tax(minor_units gross, std::int32_t permille) {
  auto const divisor = std::int64_t{1000} + permille;
  auto const half = gross < minor_units{} ? -(divisor / 2) : divisor / 2;
  return minor_units{(count(gross) * 1000 + half) / divisor};
}

tax_line tax_line_of(tax_rate const& rate, minor_units gross, std::uint16_t item) {
  auto const base = without_tax(gross, rate.permille);
  return {.rate = rate, .base = base, .tax = gross - base, .item = item};
}

std::vector<tax_line> share_of_lines(std::span<tax_line const> lines, minor_units amount) {
  auto out = std::vector<tax_line>{};
  while (!lines.empty() && amount > minor_units{}) {
    auto size = std::size_t{0};
    auto price = minor_units{};
    for (; size < lines.size() && lines[size].item == lines.front().item; ++size) {
      price += lines[size].gross();
    }
    auto const taken = std::min(price, amount);
    auto shares = proportional_shares{taken, price};
    for (auto const& each : lines.first(size)) {
      auto const gross = shares.next(each.gross());
      out.push_back(gross == each.gross() ? each : tax_line_of(each.rate, gross, each.item));
    }
    amount = amount - taken;
    lines = lines.subspan(size);
  }
  if (amount > minor_units{}) out.push_back({.base = amount});
  return out;
}

}  // namespace chepiao
