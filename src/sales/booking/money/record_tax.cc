#include "sales/booking/money/record_tax.h"

#include <algorithm>
#include <variant>

#include "sales/offer/order_tax.h"

namespace chepiao {
namespace {

bool has_fitting_tax(held_ticket const& ticket) {
  auto gross = minor_units{};
  for (auto const& line : ticket.offer->tax.lines) gross += line.gross();
  return !ticket.offer->tax.empty() && gross == ticket.price;
}

// The buyer has bought nothing new, so the tax stays that of the sale.
bool is_moved_by_operator(order_reserved const& order, std::span<event const> events) {
  auto const moves_it = [&](event const& each) {
    auto const* const change = std::get_if<tickets_changed>(&each);
    return change != nullptr && change->order == order.order &&
           change->cause == refund_cause::disruption;
  };
  return order.replaces && std::ranges::all_of(order.tickets, has_fitting_tax) &&
         std::ranges::any_of(events, moves_it);
}

}  // namespace

void record_tax(selling_rules const& rules, std::span<event> events, instant now) {
  // Finding the day is slow, and without rates it does not matter.
  auto const today = [&] {
    return rules.taxes->rates.empty() ? service_day{} : rules.schedule.today(now);
  };
  for (auto& each : events) {
    if (auto* const order = std::get_if<order_reserved>(&each)) {
      if (!is_moved_by_operator(*order, events)) {
        set_tax(order->tickets, *rules.taxes, &rules.schedule, today());
      }
    } else if (auto* const granted = std::get_if<order_granted>(&each)) {
      set_tax(granted->tickets, *rules.taxes, &rules.schedule, today());
    } else if (auto* const card = std::get_if<card_ordered>(&each)) {
      set_tax(card->card, *rules.taxes, &rules.schedule, today());
    }
  }
}

}  // namespace chepiao
