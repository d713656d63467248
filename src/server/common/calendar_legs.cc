#include "server/common/calendar_legs.h"

#include <algorithm>
#include <bit>

#include "sales/read_model/order_view.h"
#include "server/common/leg_facts_text.h"

namespace chepiao::api {
namespace {

leg_facts const& sold_facts_of(calendar_leg const& leg) {
  return leg.order->routes.at(leg.first_ticket()).sold;
}

bool has_same_stations(calendar_leg const& a, calendar_leg const& b) {
  return sold_facts_of(a).from.station.code == sold_facts_of(b).from.station.code &&
         sold_facts_of(a).to.station.code == sold_facts_of(b).to.station.code;
}

std::vector<calendar_leg> own_calendar_legs(order_view const& order) {
  auto out = std::vector<calendar_leg>{};
  for (auto i = std::size_t{0}; i < order.tickets.size(); ++i) {
    auto const& sold = order.routes.at(i).sold;
    if (!is_known(sold)) {
      continue;
    }
    auto const bit = ticket_bit(i);
    auto const same = std::ranges::find(out, sold, sold_facts_of);
    if (same != out.end()) {
      same->tickets |= bit;
    } else {
      out.push_back(
          {.id = {order.order, static_cast<std::uint8_t>(i)}, .order = &order, .tickets = bit});
    }
  }
  return out;
}

// Moves new legs into vacated events: first those between the same stations, then the rest in
// order.
void take_over_events(std::vector<calendar_leg*> vacated, std::vector<calendar_leg>& added) {
  for (auto const needs_same_stations : {true, false}) {
    for (auto next = added.begin(); next != added.end();) {
      auto const old = std::ranges::find_if(vacated, [&](calendar_leg const* each) {
        return !needs_same_stations || has_same_stations(*each, *next);
      });
      if (old == vacated.end()) {
        ++next;
        continue;
      }
      (*old)->has_moved = (*old)->has_moved || sold_facts_of(**old) != sold_facts_of(*next);
      (*old)->order = next->order;
      (*old)->tickets = next->tickets;
      vacated.erase(old);
      next = added.erase(next);
    }
  }
}

}  // namespace

std::size_t calendar_leg::first_ticket() const {
  return tickets.front();
}

// An event that has moved is in calendars already, and must be written to move there too.
bool calendar_leg::shares_event_with(calendar_leg const& earlier) const {
  return !has_moved && sold_facts_of(*this) == sold_facts_of(earlier);
}

std::vector<calendar_leg> calendar_legs(std::span<order_view const> orders) {
  auto out = std::vector<calendar_leg>{};
  auto replaced = ticket_set{};
  for (auto const& order : orders) {
    if (!was_ticketed(order.status)) {
      continue;
    }
    auto added = own_calendar_legs(order);
    if (order.replaces) {
      auto const given_back = order.replaces->parts();
      auto vacated = std::vector<calendar_leg*>{};
      for (auto& leg : out) {
        auto const of = leg.order->order;
        auto const taken =
            leg.tickets & (mask_in(given_back, of) | mask_in(order.replaces->rebooks, of));
        add_to(replaced, order_tickets{of, taken});
        if (taken.any() && (leg.tickets & ~mask_in(replaced, of)).empty()) {
          vacated.push_back(&leg);
        }
      }
      take_over_events(std::move(vacated), added);
    }
    out.insert(out.end(), added.begin(), added.end());
  }
  return out;
}

}  // namespace chepiao::api
