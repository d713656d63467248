#include "server/resellers/open_invoices.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <string_view>

namespace chepiao::api::resellers {
namespace {

// Returns what is left of the amount.
minor_units settle_invoice(open_invoice& invoice, minor_units amount) {
  auto const taken = std::clamp(amount, minor_units{}, invoice.open);
  invoice.open = invoice.open - taken;
  return amount - taken;
}

minor_units settle_named(std::span<open_invoice> all, std::string_view text, minor_units amount) {
  for (auto& each : all) {
    if (text.contains(each.month.number)) amount = settle_invoice(each, amount);
  }
  return amount;
}

}  // namespace

std::vector<open_invoice> open_invoices(std::span<offices::billed_month const> months,
                                        std::span<offices::billing_payment const> payments) {
  auto out = std::vector<open_invoice>{};
  for (auto const& each : months) {
    if (!each.number.empty()) out.push_back({each, std::max(each.total, minor_units{})});
  }
  auto rest = minor_units{};
  for (auto const& each : months) {
    if (each.total < minor_units{}) {
      rest += settle_named(out, each.corrects, minor_units{} - each.total);
    }
  }
  auto reversed = std::set<std::uint32_t>{};
  for (auto const& each : payments) reversed.insert(each.reverses);
  for (auto const& each : payments) {
    if (each.reverses == 0 && !reversed.contains(each.number)) {
      rest += settle_named(out, each.reference, each.amount);
    }
  }
  for (auto& each : out) rest = settle_invoice(each, rest);
  return out;
}

}  // namespace chepiao::api::resellers
