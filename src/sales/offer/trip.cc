#include "sales/offer/trip.h"

#include <algorithm>
#include <vector>

#include "sales/offer/fares.h"

namespace chepiao {
namespace {

using leg_span = std::span<offered_leg const* const>;
using ticket_span = std::span<ticket_price* const>;

// A round trip turns at its longest wait.
std::size_t first_leg_back_of(timetable const& schedule, leg_span legs) {
  auto const wait_before = [&](std::size_t i) {
    return sold_gap(legs[i - 1]->scheduled, legs[i]->scheduled);
  };
  if (legs.size() < 2 ||
      !starts_where_ends(schedule, legs.back()->scheduled, legs.front()->scheduled)) {
    return 0;
  }
  auto turn = std::size_t{1};
  for (auto i = std::size_t{1}; i < legs.size(); ++i) {
    if (!starts_where_ends(schedule, legs[i - 1]->scheduled, legs[i]->scheduled)) return 0;
    turn = wait_before(i) > wait_before(turn) ? i : turn;
  }
  return turn;
}

minor_units transfer_amount(ticket_price const* ticket) {
  return sum_of(ticket->discounts, [](bundle_discount const& each) {
    return each.kind == discount_kind::transfer ? each.amount : minor_units{};
  });
}

minor_units transfer_discount_today(point_of_sale const& at, leg_span legs, ticket_span tickets) {
  auto const is_unknown = [](offered_leg const* leg) { return leg->train == nullptr; };
  if (legs.size() < 2 || std::ranges::any_of(legs, is_unknown) ||
      std::ranges::any_of(tickets, &ticket_price::has_pass)) {
    return {};
  }
  auto questions = std::vector<fare_question>{};
  questions.reserve(legs.size());
  for (auto const* const leg : legs) {
    questions.push_back(fare_question_of(at, *leg, leg->stops, *tickets.front()->who));
  }
  return transfer_discount(at.rules.prices, at.rules.schedule, questions,
                           sum_of(tickets, &ticket_price::fare));
}

void earn_journey_fare(point_of_sale const& at, leg_span legs, ticket_span tickets) {
  auto const is_as_sold = [&](ticket_price const* ticket) {
    return std::ranges::any_of(ticket->discounts, [&](bundle_discount const& each) {
      return each.kind == discount_kind::transfer && each.parts_min == legs.size();
    });
  };
  if (std::ranges::all_of(tickets, is_as_sold)) return;
  auto const earned = transfer_discount_today(at, legs, tickets);
  auto const had = sum_of(tickets, transfer_amount);
  auto const new_fares = sum_of(
      tickets, [](ticket_price const* each) { return each->is_sold ? minor_units{} : each->fare; });
  auto for_sold = proportional_shares{std::min(earned, had), had};
  auto for_new = proportional_shares{std::clamp(earned - had, minor_units{}, new_fares), new_fares};
  for (auto* const ticket : tickets) {
    for (auto& each : ticket->discounts) {
      if (each.kind == discount_kind::transfer) each.amount = for_sold.next(each.amount);
    }
    if (!ticket->is_sold && earned > minor_units{}) {
      ticket->discounts.push_back({.kind = discount_kind::transfer,
                                   .amount = for_new.next(ticket->fare),
                                   .parts_min = static_cast<std::uint8_t>(legs.size())});
    }
  }
}

}  // namespace

bool trip::is_way_back(offered_leg const* leg) const {
  return first_leg_back > 0 &&
         std::cmp_greater_equal(std::ranges::find(legs, leg) - legs.begin(), first_leg_back);
}

boost::container::small_vector<trip, 4> trips_of(timetable const& schedule,
                                                 std::span<ticket_price> booking) {
  auto out = boost::container::small_vector<trip, 4>{};
  for (auto& ticket : booking) {
    auto const known =
        std::ranges::find(out, ticket.who, [](trip const& each) { return each.tickets[0]->who; });
    auto& own = known == out.end() ? out.emplace_back() : *known;
    own.tickets.push_back(&ticket);
    if (std::ranges::find(own.legs, ticket.leg) == own.legs.end()) own.legs.push_back(ticket.leg);
  }
  for (auto& each : out) {
    if (each.legs.size() == 1) continue;
    std::ranges::stable_sort(each.legs, {},
                             [](offered_leg const* leg) { return leg->scheduled.departs; });
    each.first_leg_back = first_leg_back_of(schedule, {each.legs.data(), each.legs.size()});
  }
  return out;
}

void earn_transfer_fares(point_of_sale const& at, trip const& own) {
  if (!at.rules.prices.has_transfer_fares() &&
      sum_of(own.tickets, transfer_amount) == minor_units{}) {
    return;
  }
  auto const all = leg_span{own.legs.data(), own.legs.size()};
  for (auto first = std::size_t{0}, end = first; first < all.size(); first = end) {
    ++end;
    while (end < all.size() && end != own.first_leg_back &&
           continues_journey(at.rules.schedule, all[end - 1]->scheduled, all[end]->scheduled)) {
      ++end;
    }
    auto const legs = all.subspan(first, end - first);
    auto tickets = std::vector<ticket_price*>{};
    std::ranges::copy_if(own.tickets, std::back_inserter(tickets), [&](ticket_price const* each) {
      return std::ranges::find(legs, each->leg) != legs.end();
    });
    earn_journey_fare(at, legs, tickets);
  }
}

}  // namespace chepiao
