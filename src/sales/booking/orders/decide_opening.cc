// Imported bookings and passes: orders that were sold and paid in the operator's former system.

#include <algorithm>
#include <chrono>
#include <utility>

#include "sales/booking/decide.h"
#include "sales/booking/money/paid_order.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/orders/opening_seats.h"
#include "sales/booking/orders/own_order.h"
#include "sales/booking/orders/passes.h"
#include "sales/command/product_refusals.h"
#include "sales/event/opening_payment.h"
#include "sales/offer/fares.h"
#include "sales/offer/order_size.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// Long enough to restart a server and import the file again.
constexpr auto kOpeningHoldTime = std::chrono::hours{2};

result<held_ticket> imported_ticket(point_of_sale const& at,
                                    opening_ticket const& ticket,
                                    opening_seat const& found) {
  auto const& place = found.place;
  auto who = ticket.passenger;
  if (!resolve_type(at.rules.prices, who)) {
    return refuse(refusal_code::invalid_field, "passenger_type");
  }
  auto const* const fare = find_fare(*at.rules.products, ticket.product);
  if (fare == nullptr) return refuse(refusal_code::unknown_product, "fare");
  if (ticket.price < minor_units{} || ticket.price > kTicketPriceMax) {
    return refuse(refusal_code::invalid_field, "price");
  }
  auto out = held_ticket{
      .passenger = who.passenger,
      .document = who.document,
      .type = who.type,
      .leg = ticket.leg,
      .departure = place.id,
      .place_class = place.place_class,
      .from = place.stops.from,
      .to = place.stops.to,
      .seat = found.seat,
      .coach = found.name.coach,
      .label = found.name.label,
      .boards_after = static_cast<std::uint8_t>(boarding_days(*place.train, place.stops.from)),
      .offer = offer_of_type(at.rules, who)};
  auto const standard = standard_fare(at, place, place.stops, who)
                            .value_or(fare_answer{.public_price = ticket.price});
  record_price(at,
               {.who = &who,
                .leg = &place,
                .stops = place.stops,
                .standard = standard,
                .fare_product = fare,
                .fare = ticket.price},
               out);
  // The former system has sold it from a contingent of its own.
  if (!out.offer->product.code.empty()) out.offer.edit().is_outside_contingent = true;
  return out;
}

outcome held_opening(order_id order, std::vector<event> events) {
  return {.events = std::move(events),
          .answer = recorded_result{.order = order, .status = order_status::reserved}};
}

}  // namespace

result<outcome> decide(book const& b,
                       sale const& s,
                       hold_opening_booking const& request,
                       instant now) {
  if (b.slot_of(request.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");
  if (request.tickets.empty() || request.tickets.size() > kOrderTicketsMax) {
    return refuse(refusal_code::too_many_tickets);
  }
  auto const at = point_of_sale{s.rules, {sales_channel::counter, now}};
  auto const seats = find_opening_seats(b, s, request.tickets, now);
  auto reserved = order_reserved{.order = request.order,
                                 .account = request.account,
                                 .money = s.rules.schedule.money,
                                 .expires_at = now + kOpeningHoldTime,
                                 .tickets = {},
                                 .channel = at.channel};
  auto places = std::vector<leg_place>{};
  for (auto i = std::size_t{0}; i < seats.size(); ++i) {
    if (!seats[i]) return std::unexpected{seats[i].error()};
    auto const& place = places.emplace_back(seats[i]->place);
    reserved.tickets.push_back(TRY(imported_ticket(at, request.tickets[i], *seats[i])));
    reserved.expires_at = std::min(reserved.expires_at, place.departs() + s.rules.limits.hold_time);
  }
  auto events = std::vector<event>{};
  add_openings(s.rules, places, events);
  events.emplace_back(std::move(reserved));
  return held_opening(request.order, std::move(events));
}

result<outcome> decide(book const& b,
                       sale const& s,
                       hold_opening_pass const& request,
                       instant now) {
  if (b.slot_of(request.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");
  auto const* const pass = s.rules.products->find(request.product, product_kind::pass);
  if (pass == nullptr) return refuse(refusal_code::unknown_product, "product");
  auto holder = request.holder;
  if (!resolve_type(s.rules.prices, holder)) {
    return refuse(refusal_code::invalid_field, "passenger_type");
  }
  if (request.last_day < std::max(request.first_day, s.rules.schedule.today(now))) {
    return refuse(refusal_code::invalid_field, "last_day");
  }
  if (request.value <= minor_units{} || request.value > kTicketPriceMax) {
    return refuse(refusal_code::invalid_field, "price");
  }
  auto terms = terms_of_pass(s.rules, *pass, holder, request.first_day, request.last_day);
  terms.price = request.value;
  terms.rides = request.rides;
  return held_opening(request.order, {card_ordered{.order = request.order,
                                                   .account = request.account,
                                                   .money = s.rules.schedule.money,
                                                   .expires_at = now + kOpeningHoldTime,
                                                   .channel = sales_channel::counter,
                                                   .card = std::move(terms)}});
}

result<outcome> decide(book const& b, sale const&, finish_opening const& request, instant now) {
  auto const slot = TRY(any_order(b, request.order));
  auto const& o = b.order(slot);
  if (!request.confirms) {
    if (o.status != order_status::reserved) return outcome{};
    return outcome{.events = {order_cancelled{.order = o.id}}, .answer = {}};
  }
  TRY(check_payable(b, slot, now));
  auto const payment = opening_payment(o.id);
  if (b.payments().find(payment) != nullptr) return refuse(refusal_code::invalid_field, "payment");

  auto out = outcome{.events = {},
                     .answer = recorded_result{.order = o.id, .status = order_status::ticketed}};
  if (b.due(slot) > minor_units{}) {
    out.events.emplace_back(payment_begun{.payment = payment,
                                          .order = o.id,
                                          .account = b.owner(o),
                                          .method = payment_method::counter,
                                          .money = b.money(o),
                                          .amount = b.due(slot),
                                          .staff = request.staff});
    out.events.emplace_back(
        payment_received{.payment = payment, .pays_for = o.id, .reference = {}});
  }
  auto const capture = out.events.size();
  add_paid(b, slot, payment_method::counter, out.events);
  auto& captured = std::get<payment_captured>(out.events[capture]);
  captured.is_opening = true;
  captured.announces_opening = request.notifies;
  return out;
}

}  // namespace chepiao
