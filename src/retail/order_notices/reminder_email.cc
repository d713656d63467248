#include "retail/order_notices/reminder_email.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "retail/order_notices/booking_email.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/message_order.h"

namespace chepiao {

std::optional<outbound::letter> reminder_email(identity const& accounts,
                                               catalog_snapshot const& catalog,
                                               stored_booking const& booking,
                                               reminder_window window,
                                               recipient const& to) {
  constexpr auto kKind = outbound::letter_kind::departure_reminder;
  auto update =
      update_of(booking, {{.kind = kKind, .order = booking.orders.front().order}}, catalog);
  auto tickets = ticket_set{};
  auto leaves = window.until;
  for (auto const& journey : update.booking.journeys) {
    auto const& first = journey.legs.front();
    auto const at = first.route.current().from.at;
    if (!window.contains(at) || journey.first_broken_leg()) continue;
    add_to(tickets, first.tickets);
    leaves = std::min(leaves, at);
  }
  if (tickets.empty()) return std::nullopt;
  update.news.clear();
  for (auto const& part : tickets) {
    update.news.push_back({.kind = kKind, .order = part.order, .tickets = part.tickets});
  }
  auto email = booking_email(update, catalog.schedule(), buyer_lookup_in(accounts), to);
  email.deadline = leaves;
  keep_in_order(email, update);
  return email;
}

}  // namespace chepiao
