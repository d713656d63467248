#include "sales/booking/money/money_views.h"

#include "sales/command/payment_view.h"

namespace chepiao {
namespace {

instant payable_until(book const& b, order_id order) {
  auto const slot = b.slot_of(order);
  if (slot == book::kNone) {
    return {};
  }
  auto const& o = b.order(slot);
  auto const waits = o.status == order_status::reserved || o.status == order_status::init;
  return waits ? o.expires_at() : instant{};
}

}  // namespace

payment_view view_of(book const& b, payment_id id, payment_row const& row) {
  auto out = view_of(id, row);
  if (row.state == payment_state::open) {
    out.payable_until = payable_until(b, row.order);
  }
  return out;
}

money_under_way money_from(book const& b, payment_id from, std::size_t max) {
  auto out = money_under_way{};
  auto const& ids = b.payments().under_way();
  auto seen = std::size_t{0};
  for (auto at = ids.lower_bound(from); at != ids.end(); ++at, ++seen) {
    if (seen == max) {
      out.next = *at;
      break;
    }
    auto const& row = *b.payments().find(*at);
    if (row.state == payment_state::open) {
      out.open.push_back({.payment = *at,
                          .order = row.order,
                          .method = row.method,
                          .money = row.money,
                          .amount = row.amount,
                          .begun_at = row.begun_at,
                          .payable_until = payable_until(b, row.order)});
    }
    // One payout at a time may use the credit, or it would be deducted twice.
    auto credit_is_taken = false;
    for (auto i = std::size_t{0}; i < row.payouts.size(); ++i) {
      if (!row.payouts[i].settled) {
        out.due.push_back({.payment = *at,
                           .number = static_cast<std::uint16_t>(i + 1),
                           .method = row.method,
                           .money = row.money,
                           .amount = row.payouts[i].amount,
                           .paid = row.amount,
                           .reference = row.reference,
                           .order = row.pays_for.value_or(row.order),
                           .since = row.payouts[i].since,
                           .credit = credit_is_taken ? minor_units{} : row.credit(),
                           .is_held = credit_is_taken || row.is_disputed(),
                           .reversals = row.reversals,
                           .account = row.account});
        credit_is_taken = row.credit() > minor_units{};
      }
    }
  }
  return out;
}

}  // namespace chepiao
