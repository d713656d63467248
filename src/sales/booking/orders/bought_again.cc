#include "sales/booking/orders/bought_again.h"

#include <algorithm>
#include <utility>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "sales/booking/decide.h"
#include "sales/live_catalog/itinerary_of.h"
#include "sales/offer/passenger_rules.h"

namespace chepiao {
namespace {

// Nobody draws it, and nobody guesses it who does not know the payment's.
order_id second_id(order_id old, payment_id payment) {
  auto text = byte_writer{};
  text.put(old.high);
  text.put(old.low);
  text.put(payment.high);
  text.put(payment.low);
  auto const digest = sha256_of(text.bytes());
  auto in = byte_reader{digest};
  auto const high = in.get<std::uint64_t>();
  return {high, in.get<std::uint64_t>()};
}

// Adds what the ticket has of products to its passenger and its leg, which is the last.
void add_products(held_ticket const& t, hold_seats& wish) {
  auto const who = std::ranges::find(wish.passengers, t.document, &passenger_ref::document);
  if (who == wish.passengers.end()) {
    return;
  }
  for (auto const& unit : t.offer->extras) {
    who->extras.push_back({.code = unit.name.code, .legs = std::uint64_t{1} << t.leg});
  }
  if (t.offer->pass) {
    who->pass = t.offer->pass->pass;
  }
  if (!t.offer->product.code.empty()) {
    wish.legs.back().product = t.offer->product.code;
  }
}

// Nothing for who stood or changed seats on the way: that is more than the same seats.
std::optional<hold_seats> same_wish(order_view const& old) {
  auto wish = hold_seats{.order = {}, .account = old.account, .legs = {}, .passengers = {}};
  for (auto const& t : old.tickets) {
    if (t.place != ticket_place::seat && t.place != ticket_place::lap) {
      return std::nullopt;
    }
    if (t.leg == wish.legs.size()) {
      wish.legs.push_back({.departure = t.departure,
                           .from = t.from,
                           .to = t.to,
                           .place_class = t.place_class,
                           .seats = {}});
    }
    auto& leg = wish.legs.back();
    auto const belongs = t.leg + 1U == wish.legs.size() && t.departure == leg.departure &&
                         t.from == leg.from && t.to == leg.to && t.place_class == leg.place_class;
    if (!belongs) {
      return std::nullopt;
    }
    if (t.place == ticket_place::seat) {
      leg.seats.push_back({.coach = t.coach, .label = t.label});
    }
    if (t.leg == 0) {
      wish.passengers.push_back(passenger_of(t));
      wish.passengers.back().on_lap = t.place == ticket_place::lap;
    }
    add_products(t, wish);
  }
  auto const all = wish.legs.size() * wish.passengers.size();
  return all == old.tickets.size() ? std::optional{std::move(wish)} : std::nullopt;
}

// The catalog may have changed since the hold expired, and the buyer paid for what was offered.
bool is_still_offered(timetable const& schedule, order_view const& old) {
  for (auto i = std::size_t{0}; i < old.tickets.size(); ++i) {
    auto const& t = old.tickets[i];
    auto const& leg = old.routes[i].current();
    auto const* const train = schedule.find(t.departure.service);
    if (train == nullptr || std::to_underlying(t.to) >= train->calls.size() ||
        (!leg.numbers.empty() &&
         !is_same_journey(leg, leg_of(schedule, *train, t.departure.day, t.from, t.to)))) {
      return false;
    }
  }
  return old.money == schedule.money;
}

}  // namespace

std::optional<second_purchase> bought_again(book const& b,
                                            sale const& s,
                                            std::uint32_t slot,
                                            payment_id payment,
                                            minor_units paid,
                                            instant now) {
  auto const& o = b.order(slot);
  if (o.status != order_status::expired || o.tickets == 0 || b.changes().find(slot) != nullptr) {
    return std::nullopt;
  }
  auto const old = b.view(slot, order_status{o.status}, {});
  auto wish = same_wish(old);
  if (!wish || !is_still_offered(s.rules.schedule, old)) {
    return std::nullopt;
  }
  wish->order = second_id(o.id, payment);
  // The expired order gave its use back, so this one needs another.
  if (old.promo) {
    wish->promo = promo_claim{.code = old.promo->code};
  }
  auto held = hold_again(b, s, *wish, now);
  if (!held) {
    return std::nullopt;
  }
  auto const& made = std::get<order_reserved>(held->events.back());
  auto price = minor_units{};
  for (auto const& t : made.tickets) {
    price += t.price;
  }
  if (price != paid) {
    return std::nullopt;
  }
  return second_purchase{.order = wish->order, .events = std::move(held->events)};
}

}  // namespace chepiao
