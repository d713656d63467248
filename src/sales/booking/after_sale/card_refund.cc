#include "sales/booking/after_sale/card_refund.h"

#include <algorithm>

#include "catalog/fare/refusals.h"
#include "sales/booking/after_sale/waived_amount.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/money/voucher_state.h"
#include "sales/booking/orders/passes.h"
#include "sales/booking/orders/sandbox_orders.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/command/product_refusals.h"

namespace chepiao {
namespace {

bool has_rides_ahead(
    book const& b, sale const& s, order_id id, card_terms const& terms, instant now) {
  auto found = false;
  b.visit_tickets_of(document_of_pass(id, terms), [&](std::uint32_t, ticket_row const& t) {
    if (auto const& use = b.offer(t)->pass; use && use->pass == id && !t.checked_in) {
      auto const times = times_of(s.rules.schedule, b, t);
      found = times && now < times->departs;
    }
    return !found;
  });
  return found;
}

}  // namespace

minor_units used_part(card_row const& pass, service_day today) {
  auto const& terms = pass.terms;
  auto const days = terms.last_day - terms.first_day + 1;
  auto const begun = terms.rides > 0 ? 0 : std::clamp(today - terms.first_day + 1, 0, days);
  auto const by_count = terms.rides > 0
                            ? rounded_share(terms.price, pass.rides_used, terms.rides, {})
                            : rounded_share(terms.price, begun, days, {});
  return std::min(std::max(pass.fares_used, by_count), terms.price);
}

result<card_refund> plan_card_refund(
    book const& b, sale const& s, std::uint32_t slot, refund_tickets const& asked, instant now) {
  auto const& o = b.order(slot);
  auto const& card = *b.cards().find(slot);
  auto const& terms = card.terms;
  if (asked.quoted && now >= asked.quoted->valid_until) return refuse(refusal_code::quote_expired);
  TRY(check_ticketed(o, refusal_code::not_refundable));
  if (!card.is_open || (!asked.waived && now >= terms.refundable_until)) {
    return refuse(refusal_code::not_refundable);
  }
  auto const chosen = asked.waived ? asked.waived->amount : std::nullopt;
  auto out = card_refund{.refund = {.order = o.id, .amount = terms.price}, .cost = {}};
  if (terms.kind == product_kind::gift_card) {
    if (asked.as_credit) return refuse(refusal_code::voucher_not_applicable, "as_credit");
    if (chosen && *chosen != terms.price) return refuse(refusal_code::invalid_field, "amount");
    auto const voucher = view_of(b, b.supplement(slot).vouchers.voucher, b.money(o));
    if (voucher.is_void) return refuse(refusal_code::already_void);
    if (voucher.balance < terms.price) return refuse(refusal_code::gift_card_used);
    if (voucher.spendable() == minor_units{}) return refuse(refusal_code::voucher_blocked);
  } else if (chosen != minor_units{} && has_rides_ahead(b, s, o.id, terms, now)) {
    return refuse(refusal_code::pass_has_reservations);
  } else if (chosen) {
    out.refund.amount = TRY(waived_amount(*asked.waived, terms.price));
    // What is kept of the unused part is a fee, so that staff can give it back later.
    auto const kept = terms.price - out.refund.amount;
    out.cost.used = std::min(used_part(card, s.rules.schedule.today(now)), kept);
    out.refund.fee = kept - out.cost.used;
  } else {
    out.cost.used = used_part(card, s.rules.schedule.today(now));
    auto const left = terms.price - out.cost.used;
    out.refund.fee = rounded_share(left, asked.waived ? 0 : terms.refund_fee_percent, 100, {});
    out.refund.amount = left - out.refund.fee;
    if (out.refund.amount == minor_units{}) return refuse(refusal_code::not_refundable);
  }
  if (asked.as_credit && out.refund.amount > minor_units{}) {
    out.refund.voucher = voucher_of(o.id, is_test_order(b, slot, o.status));
  }
  if (asked.waived) {
    out.refund.cause = refund_cause::waived;
    out.refund.staff = asked.waived->staff;
    out.refund.reason = asked.waived->reason;
  }
  out.cost.order = o.id;
  out.cost.money = b.money(o);
  out.cost.fee = out.refund.fee;
  out.cost.to_return = out.refund.amount;
  out.cost.asked_at = now;
  TRY(check_quoted(asked.quoted, out.cost));
  return out;
}

}  // namespace chepiao
