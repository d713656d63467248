#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include <boost/container/small_vector.hpp>

#include "sales/booking/after_sale/wanted_tickets.h"
#include "sales/booking/decide.h"
#include "sales/booking/orders/check_account.h"
#include "sales/booking/orders/check_connections.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/check_party.h"
#include "sales/booking/orders/check_passengers.h"
#include "sales/booking/orders/leg_tickets.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/orders/own_order.h"
#include "sales/event/discounts_by_kind.h"
#include "sales/offer/fares.h"
#include "sales/offer/price_party.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// How late a vehicle may be, beyond its announced delay, for the crew to sell from a stop.
constexpr auto kOnBoardGrace = seconds{3600};

// Most orders have one leg; more than these are possible.
using leg_places = boost::container::small_vector<leg_place, 4>;

// Nobody sits in two places at once.
bool overlap(leg_place const& a, leg_place const& b) {
  if (a.id == b.id) {
    return a.stops.from < b.stops.to && b.stops.from < a.stops.to;
  }
  return a.scheduled.departs < b.scheduled.arrives && b.scheduled.departs < a.scheduled.arrives;
}

point_of_sale seller_of(sale const& s, hold_seats const& asked, instant now) {
  auto at = point_of_sale{s.rules, {asked.channel, now}};
  if (asked.on_board) {
    // Never beyond the departure's closing, after which its sold seats are forgotten.
    auto const longest = s.rules.limits.close_after;
    at.cut_off = -(asked.has_boarded ? longest : std::min(kOnBoardGrace, longest));
  }
  return at;
}

result<leg_places> check_legs(book const& b, point_of_sale const& at, hold_seats const& asked) {
  auto places = leg_places{};
  places.reserve(asked.legs.size());
  for (auto i = std::size_t{0}; i < asked.legs.size(); ++i) {
    auto const& leg = asked.legs[i];
    places.push_back(
        TRY(check_leg(b, at, leg.departure, {leg.from, leg.to}, leg.place_class, leg_field{i})));
  }
  for (auto i = std::size_t{1}; i < places.size(); ++i) {
    for (auto j = std::size_t{0}; j < i; ++j) {
      if (overlap(places[j], places[i])) {
        return refuse(refusal_code::overlapping_legs, "legs[" + std::to_string(i) + "]");
      }
    }
  }
  return places;
}

// One line a ticket.
quote_view cost_of(order_reserved const& made, instant now) {
  auto cost =
      quote_view{.order = made.order, .money = made.money, .lines = {}, .tickets = made.tickets};
  cost.asked_at = now;
  cost.promo = made.promo;
  for (auto i = std::size_t{0}; i < made.tickets.size(); ++i) {
    auto const price = made.tickets[i].price;
    cost.lines.push_back({.tickets = ticket_bit(i), .price = price, .new_price = price});
    cost.to_pay += price;
  }
  return cost;
}

// What else the passengers travel on is looked at for an order only: a price is told to anybody who
// names a document, and leaves no trace.
enum class purpose : std::uint8_t { order, price, once_more };

result<void> check_admission(book const& b, sale const& s, hold_seats const& asked, instant now) {
  for (auto const& leg : asked.legs) {
    TRY(b.halls().admits(s.rules.schedule, leg.departure, asked.admitted, now));
  }
  return {};
}

// The order that makes room for this one, where it has not ended by itself.
result<std::optional<order_cancelled>> ended_by(book const& b, hold_seats const& asked) {
  if (!asked.instead_of) {
    return std::nullopt;
  }
  auto const& o = b.order(TRY(own_order(b, *asked.instead_of, asked.account)));
  if (o.status == order_status::expired || o.status == order_status::cancelled) {
    return std::nullopt;
  }
  if (o.status != order_status::init) return refuse(refusal_code::not_cancellable, "instead_of");
  // Once it is paid it has seats before anybody else.
  if (b.payments().open_for(o.id) > 0) return refuse(refusal_code::payment_pending, "instead_of");
  return order_cancelled{.order = o.id};
}

// A late payment names the seats again, which is not the buyer's choice of them.
bool has_chosen_seat(product_book const& products,
                     leg_request const& leg,
                     passenger_ref const& who,
                     held_ticket const& ticket,
                     purpose what_for) {
  if (what_for != purpose::once_more) {
    return !leg.seats.empty();
  }
  return std::ranges::any_of(who.extras, [&](extra_request const& request) {
    auto const* const extra = products.find(request.code, product_kind::extra);
    return extra != nullptr && extra->category == extra_category::seat_choice &&
           (request.legs >> ticket.leg & 1U) != 0;
  });
}

result<void> price_order(book const& b,
                         point_of_sale const& at,
                         hold_seats const& asked,
                         std::span<leg_place const> places,
                         std::span<passenger_ref const> members,
                         purpose what_for,
                         order_reserved& order) {
  auto fares = boost::container::small_vector<product const*, 4>{};
  for (auto const& leg : asked.legs) {
    fares.push_back(find_fare(*at.rules.products, leg.product));
    if (fares.back() == nullptr) {
      return refuse(refusal_code::unknown_product, leg_field{fares.size() - 1}("product"));
    }
  }
  auto const promo =
      asked.promo ? TRY(claim_promo(b, at, *asked.promo, order.account)) : promo_share{};
  auto const passes = passes_of(b, members);
  auto prices = prices_of(order.tickets, places, members);
  for (auto i = std::size_t{0}; i < prices.size(); ++i) {
    auto const& ticket = order.tickets[i];
    prices[i].has_chosen_seat = ticket.place == ticket_place::seat &&
                                has_chosen_seat(*at.rules.products, asked.legs[ticket.leg],
                                                *prices[i].who, ticket, what_for);
  }
  TRY(price_party(at, {members, passes, asked.promo ? &promo : nullptr}, fares, prices));
  TRY(check_room(prices));
  record_prices(at, prices, order.tickets);
  order.promo = promo_use_of(order.tickets);
  return {};
}

result<outcome> hold(
    book const& b, sale const& s, hold_seats const& asked, instant now, purpose what_for) {
  if (asked.quoted && now >= asked.quoted->valid_until) return refuse(refusal_code::quote_expired);
  auto const party = TRY(check_party(b, s.rules, asked));
  auto const at = seller_of(s, asked, now);
  auto const places = TRY(check_legs(b, at, asked));
  TRY(check_order_connects(s.rules, places, asked.channel));
  if (what_for == purpose::order) {
    TRY(check_admission(b, s, asked, now));
  }
  auto const ended = TRY(ended_by(b, asked));
  TRY(check_account(b, s, asked.account, asked.channel, now, ended ? 1 : 0));
  if (b.slot_of(asked.order) != book::kNone) return refuse(refusal_code::invalid_field, "order");
  TRY(check_company(b, s, asked.account, party, places, asked.accompanies));
  if (what_for != purpose::price) {
    TRY(check_passengers(b, s, party, places, overlooked_tickets{}));
  }

  auto reserved = order_reserved{.order = asked.order,
                                 .account = asked.account,
                                 .money = s.rules.schedule.money,
                                 .expires_at = hold_deadline(at, places),
                                 .tickets = {},
                                 .channel = asked.channel,
                                 .admitted = asked.admitted,
                                 .accepted_terms = asked.accepted_terms};
  reserved.tickets.reserve(asked.legs.size() * asked.passengers.size());
  for (auto i = std::size_t{0}; i < places.size(); ++i) {
    TRY(add_tickets(s, at, places[i], party, asked.legs[i], static_cast<std::uint8_t>(i),
                    leg_field{i}, reserved.tickets));
  }
  TRY(price_order(b, at, asked, places, party, what_for, reserved));
  if (asked.quoted) {
    TRY(check_quoted(asked.quoted, cost_of(reserved, now)));
  }
  auto out =
      outcome{.events = {},
              .answer = recorded_result{.order = asked.order, .status = order_status::reserved}};
  if (ended) {
    out.events.emplace_back(*ended);
  }
  add_openings(s.rules, places, out.events);
  out.events.emplace_back(std::move(reserved));
  return out;
}

// A hold without legs takes its passengers' seats, prices and deadline over from the unpaid order
// `instead_of`, which ends in the same record. The other seats of that order become free. An order
// with a promo code or a discount cannot be reduced: it was given for all of its tickets.
result<outcome> reduce_hold(book const& b, sale const& s, hold_seats asked, instant now) {
  auto const slot = TRY(own_order(b, asked.instead_of.value(), asked.account));
  auto const old = b.view(slot, order_status{b.order(slot).status}, {});
  auto const has_discount = [](held_ticket const& t) {
    return !discounts_by_kind(*t.offer).empty();
  };
  if (old.status != order_status::reserved || old.replaces || old.promo ||
      std::ranges::any_of(old.tickets, has_discount)) {
    return refuse(refusal_code::not_cancellable, "instead_of");
  }
  if (now >= old.expires_at) return refuse(refusal_code::hold_expired);
  if (b.payments().open_for(old.order) > 0) {
    return refuse(refusal_code::payment_pending, "instead_of");
  }
  auto const is_id_used = b.slot_of(asked.order) != book::kNone;
  if (is_id_used) return refuse(refusal_code::invalid_field, "order");

  auto kept = old.tickets;
  std::erase_if(kept, [&](held_ticket const& ticket) {
    return std::ranges::count(asked.passengers, ticket.passenger, &passenger_ref::passenger) == 0;
  });
  for (auto const& ticket : kept) {
    if (ticket.passenger == kept.front().passenger) {
      asked.legs.push_back({.departure = ticket.departure,
                            .from = ticket.from,
                            .to = ticket.to,
                            .place_class = ticket.place_class,
                            .seats = {}});
    }
  }
  if (std::ranges::count(kept, ticket_place::none, &held_ticket::place) > 0) {
    return refuse(refusal_code::departure_cancelled, "instead_of");
  }
  if (kept.size() != asked.legs.size() * asked.passengers.size()) {
    return refuse(refusal_code::invalid_field, "passengers");
  }
  auto const party = TRY(check_party(b, s.rules, asked));
  auto const places = TRY(check_legs(b, seller_of(s, asked, now), asked));
  TRY(check_company(b, s, asked.account, party, places, std::nullopt));
  return outcome{.events = {order_cancelled{.order = old.order},
                            order_reserved{.order = asked.order,
                                           .account = asked.account,
                                           .money = old.money,
                                           .expires_at = old.expires_at,
                                           .tickets = std::move(kept),
                                           .channel = asked.channel,
                                           .accepted_terms = asked.accepted_terms}},
                 .answer = recorded_result{.order = asked.order, .status = order_status::reserved}};
}

}  // namespace

result<quote_view> quote(book const& b, sale const& s, hold_seats const& asked, instant now) {
  auto const held = TRY(hold(b, s, asked, now, asked.is_dry_run ? purpose::order : purpose::price));
  return cost_of(std::get<order_reserved>(held.events.back()), now);
}

result<outcome> decide(book const& b, sale const& s, hold_seats const& asked, instant now) {
  if (asked.instead_of && asked.legs.empty()) {
    return reduce_hold(b, s, asked, now);
  }
  return hold(b, s, asked, now, purpose::order);
}

result<outcome> hold_again(book const& b, sale const& s, hold_seats const& asked, instant now) {
  return hold(b, s, asked, now, purpose::once_more);
}

}  // namespace chepiao
