#include "sales/offer/fares.h"

#include <algorithm>
#include <utility>

#include "catalog/fare/passenger_fare.h"
#include "catalog/fare/refusals.h"
#include "catalog/fare/type_code.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/offer/extra_seats.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

constexpr auto kExtrasPerTicketMax = std::size_t{20};
// Far above any real price. Together they keep a ticket's price within its bits.
constexpr auto kFareMax = minor_units{count(kTicketPriceMax) / 2};
constexpr auto kExtraMax = minor_units{count(kTicketPriceMax) / 64};

bool is_offered_for(point_of_sale const& at, product const& what, ticket_price const& ticket) {
  return is_offered_on(at, what, *ticket.leg, type_code(ticket.who->type, ticket.who->category));
}

// The standard fare of the ticket's stops outside `covered`. Where those have none, it is what the
// whole costs more than the covered part.
minor_units uncovered_fare(point_of_sale const& at, ticket_price const& ticket, stretch covered) {
  auto const [from, to] = ticket.stops;
  auto const fare = [&](stop_index first, stop_index last) -> result<minor_units> {
    if (first >= last) return minor_units{};
    return TRY(standard_fare(at, *ticket.leg, {first, last}, *ticket.who)).to_pay;
  };
  auto const whole = ticket.standard.to_pay;
  auto const before = fare(from, std::min(to, covered.from));
  auto const after = fare(std::max(from, covered.to), to);
  if (before && after) return std::min(*before + *after, whole);
  auto const inside = fare(std::max(from, covered.from), std::min(to, covered.to));
  return std::max(whole - inside.value_or(minor_units{}), minor_units{});
}

}  // namespace

fare_question fare_question_of(point_of_sale const& at,
                               offered_leg const& leg,
                               stretch part,
                               passenger_ref const& who) {
  return {.run = *leg.train,
          .day = leg.id.day,
          .from = part.from,
          .to = part.to,
          .place_class = leg.place_class,
          .passenger = who.type,
          .sold_at = at.now,
          .load_permille = leg.load_permille(part),
          .berth = std::nullopt,
          .category = category_of(at.rules.prices, who.category)};
}

result<fare_answer> standard_fare(point_of_sale const& at,
                                  offered_leg const& leg,
                                  stretch part,
                                  passenger_ref const& who,
                                  std::optional<seat_position> berth,
                                  leg_field field) {
  if (who.on_lap) return fare_answer{};
  auto question = fare_question_of(at, leg, part, who);
  question.berth = berth;
  auto const fare = fare_of(at.rules.prices, at.rules.schedule, question);
  if (!fare || std::max(fare->to_pay, fare->public_price) > kTicketPriceMax) {
    return refuse(refusal_code::no_fare, field("class"));
  }
  return fare;
}

bool is_berth(seat_position p) {
  return p == seat_position::lower_berth || p == seat_position::middle_berth ||
         p == seat_position::upper_berth;
}

product const* find_fare(product_book const& products, std::string_view code) {
  // Callers that know of one fare only may name it, whatever the operator calls the default.
  return code.empty() || code == kStandardFare ? &products.default_fare()
                                               : products.find(code, product_kind::fare);
}

product_ride ride_of(timetable const& schedule, offered_leg const& leg) {
  return {schedule, *leg.train, leg.stops.from, leg.stops.to, leg.place_class};
}

bool is_offered_on(point_of_sale const& at,
                   product const& what,
                   offered_leg const& leg,
                   std::string_view passenger_type) {
  return is_offered(what, ride_of(at.rules.schedule, leg),
                    {at.today, leg.travel_day, channel_name(at.channel), passenger_type}) &&
         has_seats_for(what, at.rules.schedule, leg);
}

minor_units fare_price(tariff const& prices,
                       product const& fare,
                       minor_units standard,
                       bool begins_leg) {
  return std::min(
      product_price(fare, prices, standard) - (begins_leg ? minor_units{} : fare.amount), kFareMax);
}

std::optional<minor_units> adult_price(point_of_sale const& at, offered_leg const& leg) {
  auto const standard = standard_fare(at, leg, leg.stops, {});
  if (!standard) return std::nullopt;
  return fare_price(at.rules.prices, at.rules.products->default_fare(), standard->to_pay);
}

void charge_fare(point_of_sale const& at, product const& fare, ticket_price& ticket) {
  auto const on_lap = ticket.who->on_lap;
  ticket.fare_product = &fare;
  ticket.fare =
      fare_price(at.rules.prices, fare, ticket.standard.to_pay, ticket.begins_leg() && !on_lap);
  ticket.takes_discounts = fare.takes_discounts && !on_lap;
}

std::optional<stretch> part_covered(timetable const& schedule,
                                    card_terms const& pass,
                                    offered_leg const& leg) {
  if (leg.travel_day < pass.first_day || pass.last_day < leg.travel_day) return std::nullopt;
  auto const is_outside = [&](std::uint16_t stop) {
    auto const& stations = pass.scope.stations;
    return !stations.empty() &&
           !std::ranges::binary_search(stations, schedule.find(leg.train->calls[stop].at)->code);
  };
  auto first = std::to_underlying(leg.stops.from);
  auto last = std::to_underlying(leg.stops.to);
  while (first < last && is_outside(first)) ++first;
  while (first < last && is_outside(last)) --last;
  auto const part = stretch{stop_index{first}, stop_index{last}};
  auto const is_valid = first < last && is_in_scope(pass.scope, {schedule, *leg.train, part.from,
                                                                 part.to, leg.place_class});
  return is_valid ? std::optional{part} : std::nullopt;
}

bool charge_pass(point_of_sale const& at,
                 usable_pass const& pass,
                 stretch covered,
                 ticket_price& ticket) {
  auto const whole = ticket.leg->stops;
  if (covered.from == whole.from && covered.to == whole.to) {
    charge_fare(at, at.rules.products->default_fare(), ticket);
    ticket.fare_product = nullptr;
    ticket.paid_by_pass = std::exchange(ticket.fare, minor_units{});
  } else {
    auto const rest = uncovered_fare(at, ticket, covered);
    auto const is_whole_leg = ticket.begins_leg() && ticket.stops.to == whole.to;
    if (is_whole_leg && rest == ticket.standard.to_pay) return false;
    auto const fare = fare_price(at.rules.prices, *ticket.fare_product, rest, ticket.begins_leg());
    ticket.paid_by_pass = std::exchange(ticket.fare, fare) - fare;
  }
  ticket.pass = &pass;
  ticket.has_pass = true;
  ticket.takes_discounts = false;
  return true;
}

result<product const*> find_extra(point_of_sale const& at,
                                  ticket_price const& ticket,
                                  std::string_view code,
                                  extra_count has) {
  auto const* const extra = at.rules.products->find(code, product_kind::extra);
  if (extra == nullptr) return refuse(refusal_code::unknown_product);
  if (extra->category == extra_category::seat_choice) return nullptr;
  if (!is_offered_for(at, *extra, ticket)) return refuse(refusal_code::product_not_offered);
  if (has.units >= extra->per_ticket_max || has.all_units >= kExtrasPerTicketMax) {
    return refuse(refusal_code::too_many_extras);
  }
  return extra;
}

product const* find_seat_fee(point_of_sale const& at, ticket_price const& ticket) {
  auto const& all = at.rules.products->products;
  auto const fee = std::ranges::find_if(all, [&](product const& each) {
    return each.kind == product_kind::extra && each.category == extra_category::seat_choice &&
           is_offered_for(at, each, ticket);
  });
  return fee == all.end() ? nullptr : &*fee;
}

minor_units extra_price(tariff const& prices, product const& extra, ticket_price const& ticket) {
  return ticket.begins_leg()
             ? std::min(product_price(extra, prices, ticket.standard.public_price), kExtraMax)
             : minor_units{};
}

}  // namespace chepiao
