#include "back_office/departure_board/disruption_estimate.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "catalog/fare/seat_names.h"
#include "catalog/timetable/position.h"
#include "sales/offer/extra_seats.h"

namespace chepiao {
namespace {

template <typename TicketTest, typename WishTest>
disruption_estimate count_affected(departure_chart const& chart,
                                   TicketTest const& affects_ticket,
                                   WishTest const& affects_wish) {
  auto out = disruption_estimate{};
  auto passengers = std::set<passenger_id>{};
  auto orders = std::set<order_id>{};
  auto waiting = std::set<order_id>{};
  for (auto const& each : chart.tickets) {
    if (!each.is_lost && affects_ticket(each.ticket)) {
      ++out.tickets;
      passengers.insert(each.ticket.passenger);
      orders.insert(each.id.order);
    }
  }
  for (auto const& each : chart.waitlist) {
    if (affects_wish(each.wish)) {
      waiting.insert(each.order);
    }
  }
  out.passengers = passengers.size();
  out.orders = orders.size();
  out.waiting_orders = waiting.size();
  return out;
}

// In each class, the seated passengers on its fullest segment beyond the new number of seats.
std::size_t seats_missing(departure_chart const& chart, formation const& coaches) {
  auto seated = std::map<place_class_id, std::vector<std::size_t>>{};
  auto out = std::size_t{0};
  for (auto const& each : chart.tickets) {
    auto const& t = each.ticket;
    if (each.is_lost || t.place == ticket_place::lap) {
      continue;
    }
    if (coaches.find(t.place_class) == nullptr) {
      ++out;
    } else if (t.place == ticket_place::seat) {
      auto& counts = seated.try_emplace(t.place_class, chart.departure.stops).first->second;
      for (auto i = position(t.from); i < position(t.to); ++i) {
        ++counts[i];
      }
    }
  }
  for (auto const& [place_class, counts] : seated) {
    auto const peak = std::ranges::max(counts);
    out += peak - std::min(peak, coaches.find(place_class)->seats.size());
  }
  return out;
}

}  // namespace

disruption_estimate estimate_shortening(departure_chart const& chart,
                                        stop_index from,
                                        stop_index to) {
  auto const is_cut_off = [&](auto const& ride) { return ride.from < from || ride.to > to; };
  auto out = count_affected(chart, is_cut_off, is_cut_off);
  out.without_place = out.tickets;
  return out;
}

disruption_estimate estimate_coach_swap(departure_chart const& chart,
                                        formation const& coaches,
                                        product_book const& products) {
  auto const is_one_coach =
      coaches.coaches.size() == 1 && chart.coaches != nullptr && chart.coaches->coaches.size() == 1;
  auto const loses_class = [&](auto const& ride) {
    return coaches.find(ride.place_class) == nullptr;
  };
  auto const loses_seat = [&](held_ticket const& t) {
    if (t.place != ticket_place::seat) return t.place == ticket_place::standing && loses_class(t);
    auto const is_own = [&](seat const& each) {
      return each.label == t.label &&
             (is_one_coach || is_same_number(coaches.coaches[each.coach].number, t.coach));
    };
    return loses_class(t) || std::ranges::none_of(coaches.find(t.place_class)->seats, is_own);
  };
  auto const loses_extra_seat = [&](held_ticket const& t) {
    return extra_away_from(products, t) != nullptr ||
           (extra_with_seats(products, *t.offer) != nullptr && loses_seat(t));
  };
  auto out = count_affected(chart, loses_seat, loses_class);
  out.without_extra_seat = count_affected(chart, loses_extra_seat, loses_class).passengers;
  out.without_place = seats_missing(chart, coaches);
  return out;
}

}  // namespace chepiao
