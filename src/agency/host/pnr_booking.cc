#include "agency/host/pnr_booking.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>
#include <utility>

#include "agency/host/ticket_numbering.h"
#include "platform/base/enum_table.h"

namespace chepiao::host {
namespace {

constexpr auto kStatusTexts = std::to_array<std::string_view>(
    {"OPEN FOR USE", "CHECKED IN", "REFUNDED", "REFUNDED", "EXCHANGED"});

bool is_lost(booking_view const& booking, ticket_id ticket) {
  return std::ranges::any_of(booking.journeys, [&](party_journey const& journey) {
    return std::ranges::any_of(journey.legs, [&](journey_leg const& leg) {
      return leg.state == leg_state::lost && std::ranges::count(leg.tickets, ticket) > 0;
    });
  });
}

ticket_state state_of(booking_view const& booking, order_view const& order, std::uint8_t index) {
  auto const is_in = [&](ticket_mask mask) { return mask.has(index); };
  if (is_in(order.changed)) return ticket_state::exchanged;
  if (is_in(order.refunded)) {
    return is_lost(booking, {order.order, index}) ? ticket_state::lost : ticket_state::refunded;
  }
  return is_in(order.checked_in) ? ticket_state::checked_in : ticket_state::open;
}

}  // namespace

bool has_issued(order_view const& order) {
  return is_issued_status(order.status);
}

std::string_view pnr_ticket::status() const {
  return enum_entry(kStatusTexts, state);
}

std::vector<pnr_ticket> pnr_booking::live_tickets_of(std::size_t person) const {
  auto out = std::vector<pnr_ticket>{};
  std::ranges::copy_if(tickets, std::back_inserter(out), [&](pnr_ticket const& each) {
    return each.person == person && each.is_live();
  });
  return out;
}

pnr_booking booking_of_pnr(booking_view const& booking,
                           std::span<money_line const> money,
                           std::span<person const> people) {
  auto const& first = booking.orders.front();
  auto out = pnr_booking{.first = first, .status = first.status, .tickets = {}};
  auto serial = std::size_t{0};
  for (auto const* const order : numbered_orders(booking.orders, money)) {
    out.total += order->total;
    for (auto i = std::size_t{0}; i < order->tickets.size(); ++i, ++serial) {
      auto const index = static_cast<std::uint8_t>(i);
      auto const& sold = order->tickets[i];
      auto const state = state_of(booking, *order, index);
      if (state == ticket_state::exchanged) out.total = out.total - sold.price;
      auto const holder = std::ranges::find(people, sold.passenger, &person::id);
      if (holder == people.end()) continue;
      out.tickets.push_back({.id = {order->order, index},
                             .serial = serial,
                             .person = static_cast<std::size_t>(holder - people.begin()),
                             .sold = sold,
                             .route = order->routes.at(i),
                             .state = state});
      // A compensated ticket can be neither refunded nor changed.
      if (listed_tickets(order->compensated).has(i)) out.tickets.back().route.fee_free = false;
    }
  }
  std::ranges::stable_sort(out.tickets, {}, [](pnr_ticket const& each) {
    return std::tuple{each.state == ticket_state::exchanged, each.route.sold.from.at};
  });
  if (has_issued(first)) {
    auto const has_ticket = std::ranges::any_of(out.tickets, &pnr_ticket::is_live);
    out.status = has_ticket ? order_status::ticketed : order_status::refunded;
  }
  return out;
}

pnr_booking booking_of_order(order_view order, pnr const& saved) {
  return booking_of_pnr({.orders = {std::move(order)}, .journeys = {}}, {}, saved.text.people);
}

}  // namespace chepiao::host
