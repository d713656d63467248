#include "server/v1/ticket_actions_json.h"

#include <algorithm>

#include "sales/command/refusals.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/sale_terms.h"
#include "server/common/product_json.h"
#include "server/v1/ticket_terms.h"

namespace chepiao::api::v1 {
namespace {

// The engine forgets an order once nothing can be asked of it.
ticket_actions actions_when_over(ticket_id id) {
  auto const too_late = refuse(refusal_code::change_too_late);
  return {id, refuse(refusal_code::not_refundable), too_late, too_late, too_late};
}

contract::TicketActions actions_of_ticket_json(public_context const& c,
                                               order_view const& order,
                                               ticket_actions const& actions) {
  auto const& ticket = order.tickets.at(actions.ticket.index);
  auto const offset = order.routes.at(actions.ticket.index).current().from.utc_offset;
  auto const action_json = [&](result<ticket_action> const& action) {
    auto out = contract::TicketAction{.allowed = action.has_value()};
    if (!action) {
      auto const& why = row_of(action.error().code);
      out.refusal = {.code = why.wire_code, .detail = why.text_en, .detail_zh = why.text_zh};
      return out;
    }
    if (&action != &actions.extras) out.fee = contract::money(action->fee, order.money);
    if (&action == &actions.refund) out.to_return = contract::money(action->to_return, order.money);
    if (action->already_returned > minor_units{}) {
      out.already_returned = contract::money(action->already_returned, order.money);
    }
    if (action->reclaimed > minor_units{}) {
      out.lost_discount = contract::money(action->reclaimed, order.money);
    }
    out.until = contract::timestamp{instant{std::chrono::ceil<seconds>(action->until)}, offset};
    return out;
  };
  auto out = contract::TicketActions{.ticket_id = to_text(actions.ticket),
                                     .refund = action_json(actions.refund),
                                     .change = action_json(actions.change),
                                     .seat = action_json(actions.seat),
                                     .extras = action_json(actions.extras)};
  if (auto const* const extra = extra_away_from(c.catalog.products, ticket)) {
    out.seat_away_from = product_name_json(extra->name);
  }
  if (actions.terms && c.schedule.find(actions.terms->from) != nullptr) {
    auto const* const book = c.version.rules.after_sale;
    auto const* const rules = book != nullptr ? book->find(ticket.rules) : nullptr;
    out.terms = terms_json(c.schedule, rules != nullptr ? *rules : rules_without_set(),
                           {*actions.terms, {ticket.price}, {ticket.offer->forfeit}}, c.time.now());
  }
  return out;
}

}  // namespace

std::vector<contract::TicketActions> ticket_actions_json(public_context const& c,
                                                         found_booking const& booking) {
  auto const& known = booking.actions.value();
  auto out = std::vector<contract::TicketActions>{};
  for (auto const& order : booking.orders) {
    for (auto i = std::size_t{0};
         order.status == order_status::ticketed && i < order.tickets.size(); ++i) {
      if (order.refunded.has(i)) continue;
      auto const id = ticket_id{order.order, static_cast<std::uint8_t>(i)};
      auto const found = std::ranges::find(known, id, &ticket_actions::ticket);
      out.push_back(
          actions_of_ticket_json(c, order, found != known.end() ? *found : actions_when_over(id)));
    }
  }
  return out;
}

}  // namespace chepiao::api::v1
