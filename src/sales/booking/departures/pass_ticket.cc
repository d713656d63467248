#include "sales/booking/departures/pass_ticket.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <vector>

#include "sales/booking/orders/passes.h"
#include "sales/booking/state/recorded_route.h"

namespace chepiao {
namespace {

// Nothing while its order is unpaid.
std::optional<ticket_id> issued_ticket_in(book const& b,
                                          departure_row const& departure,
                                          std::uint32_t ticket_slot) {
  for (auto const slot : departure.orders) {
    auto const& o = b.order(slot);
    if (o.used && o.status == order_status::ticketed && o.first_ticket <= ticket_slot &&
        ticket_slot < o.first_ticket + o.tickets) {
      return ticket_id{o.id, static_cast<std::uint8_t>(ticket_slot - o.first_ticket)};
    }
  }
  return std::nullopt;
}

}  // namespace

std::optional<ticket_id> find_pass_ticket(book const& b,
                                          timetable const& schedule,
                                          order_id pass,
                                          std::optional<departure_id> departure,
                                          instant at) {
  auto const* const card = b.cards().find(b.slot_of(pass));
  if (card == nullptr) {
    return std::nullopt;
  }
  struct ride {
    bool is_over = false;
    milliseconds distance{};
    std::uint32_t ticket = 0;
    departure_row const* departure = nullptr;
  };
  auto rides = std::vector<ride>{};
  auto const add = [&](std::uint32_t slot, ticket_row const& t) {
    auto const& use = b.offer(t)->pass;
    auto const& row = b.departure(t);
    auto const times = times_of(schedule, b, t);
    if (use && use->pass == pass && times && departure.value_or(row.id) == row.id) {
      auto const delay = announced_delay(&row, t.from);
      rides.push_back({.is_over = t.checked_in && times->arrives + delay <= at,
                       .distance = std::chrono::abs(times->departs + delay - at),
                       .ticket = slot,
                       .departure = &row});
    }
    return true;
  };
  b.visit_tickets_of(document_of_pass(pass, card->terms), add);
  std::ranges::sort(rides, {},
                    [](ride const& r) { return std::tie(r.is_over, r.distance, r.ticket); });
  for (auto const& each : rides) {
    if (auto const found = issued_ticket_in(b, *each.departure, each.ticket)) {
      return found;
    }
  }
  return std::nullopt;
}

}  // namespace chepiao
