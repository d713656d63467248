#include <utility>

#include "sales/booking/after_sale/check_children.h"
#include "sales/booking/after_sale/compensated_tickets.h"
#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/orders/own_order.h"
#include "sales/command/counter_refusals.h"
#include "sales/event/agency_payment.h"

namespace chepiao {
namespace {

bool is_untouched_sale(book const& b, std::uint32_t slot) {
  auto const& o = b.order(slot);
  if (o.status != order_status::ticketed || o.has_refunds || b.waitlist().find(slot) != nullptr ||
      b.changes().find(slot) != nullptr || b.changes().is_changing(o.id)) {
    return false;
  }
  if (auto const* const card = b.cards().find(slot)) {
    return card->is_open && (card->terms.kind == product_kind::gift_card
                                 ? b.payments().balance(b.supplement(slot).vouchers.voucher,
                                                        b.money(o)) >= b.total(o)
                                 : card->rides_used == 0 && card->fares_used == minor_units{});
  }
  for (auto i = std::size_t{0}; i < o.tickets; ++i) {
    if (!b.departure(b.ticket(o, i)).stock) return false;
  }
  return true;
}

event refund_of_void(book const& b, order_row const& o, account_id staff, std::string code) {
  auto const in_full = [&](auto refund) {
    refund.amount = b.total(o);
    refund.cause = refund_cause::waived;
    refund.staff = staff;
    refund.reason = waiver_reason::sales_staff_error;
    return event{std::move(refund)};
  };
  return o.tickets == 0
             ? in_full(card_refunded{.order = o.id})
             : in_full(tickets_refunded{.order = o.id,
                                        .tickets = ticket_indices(ticket_mask::first(o.tickets)),
                                        .returned_code = std::move(code)});
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, void_sale const& asked, instant now) {
  auto const slot = TRY(any_order(b, asked.order));
  auto const& o = b.order(slot);
  if (now >= asked.until) return refuse(refusal_code::void_too_late);
  TRY(check_not_compensated(b.compensated(slot), ticket_mask::first(o.tickets)));
  if (!is_untouched_sale(b, slot) || (b.checked_in(slot).any() && !asked.undoes_check_ins)) {
    return refuse(refusal_code::not_voidable);
  }
  if (o.tickets > 0) {
    auto const tickets = ticket_set{{o.id, ticket_mask::first(o.tickets)}};
    TRY(check_children_left(b, s.rules, {tickets}));
  }

  auto const promo = b.promos().use_of(slot);
  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = o.id,
                                               .status = order_status::refunded,
                                               .refunded = ticket_mask::first(o.tickets)}};
  for (auto const ticket : ticket_indices(b.checked_in(slot))) {
    out.events.emplace_back(check_in_undone{.departure = b.departure(b.ticket(o, ticket)).id,
                                            .order = o.id,
                                            .ticket = ticket,
                                            .staff = asked.staff});
  }
  // Tickets can be rebooked after a cancellation, so their refund records that the code is back.
  auto const code = promo ? promo->code : "";
  out.events.emplace_back(sale_voided{.order = o.id,
                                      .account = b.owner(o),
                                      .staff = asked.staff,
                                      .promo_code = o.tickets == 0 ? code : ""});
  out.events.push_back(refund_of_void(b, o, asked.staff, code));
  // What an agency's funds paid stays due until they are credited.
  for (auto const id : b.payments().funders_of(o.id)) {
    if (auto const& paid = *b.payments().find(id);
        paid.method == payment_method::counter && !is_agency_payment(paid.method, id)) {
      out.events.emplace_back(payout_settled{.payment = id,
                                             .number = 1,
                                             .amount = paid.amount,
                                             .reference = {},
                                             .staff = asked.staff});
    }
  }
  return out;
}

}  // namespace chepiao
