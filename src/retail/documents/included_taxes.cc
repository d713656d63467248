#include "retail/documents/included_taxes.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/i18n/local_format.h"
#include "platform/i18n/translator.h"

namespace chepiao {

std::vector<printed_tax> included_taxes(std::span<tax_line const> lines,
                                        currency money,
                                        language in) {
  auto out = std::vector<printed_tax>{};
  for (auto const& sum : sums_by_rate(lines)) {
    if (sum.rate.permille == 0 || sum.gross() == minor_units{}) continue;
    auto const label =
        translator{in}("receipt.tax", {{"rate", local_decimal(sum.rate.permille, 1, in)}});
    out.emplace_back(fmt::format("{} ({})", label, sum.rate.country),
                     printed_money(sum.tax, money, in));
  }
  return out;
}

std::vector<tax_line> sums_by_rate(std::span<tax_line const> lines) {
  auto out = std::vector<tax_line>{};
  for (auto const& each : lines) {
    auto const known = std::ranges::find(out, each.rate, &tax_line::rate);
    auto& sum = known != out.end() ? *known : out.emplace_back(tax_line{each.rate});
    sum.base += each.base;
    sum.tax += each.tax;
  }
  return out;
}

}  // namespace chepiao
