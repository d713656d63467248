#include "sales/event/payment_row.h"

#include <algorithm>

namespace chepiao {
namespace {

minor_units reversed_in_state(payment_row const& row, reversal_state state) {
  auto sum = minor_units{};
  for (auto const& each : row.reversals) {
    sum += each.state == state ? each.amount : minor_units{};
  }
  return sum;
}

}  // namespace

bool payment_row::is_disputed() const {
  return reversed_in_state(*this, reversal_state::open) > minor_units{};
}

reversal const* payment_row::find_reversal(std::string_view id) const {
  auto const found = std::ranges::find(reversals, id, &reversal::reference);
  return found == reversals.end() ? nullptr : &*found;
}

minor_units payment_row::withdrawn() const {
  return reversed_in_state(*this, reversal_state::open) +
         reversed_in_state(*this, reversal_state::completed);
}

minor_units payment_row::credit() const {
  return reversed_in_state(*this, reversal_state::completed) - covered;
}

minor_units payment_row::unclaimed_credit() const {
  auto out = credit();
  for (auto const& payout : payouts) {
    if (!payout.settled) out = out - payout.amount;
  }
  return std::max(out, minor_units{});
}

minor_units payment_row::returnable() const {
  auto left = state == payment_state::received ? amount - covered : minor_units{};
  for (auto const& each : payouts) {
    left = left - each.amount;
  }
  return left;
}

bool payment_row::owes() const {
  return std::ranges::any_of(payouts, [](payout_row const& one) { return !one.settled; });
}

bool payment_row::is_reversible() const {
  return is_provider(method) && state == payment_state::received;
}

}  // namespace chepiao
