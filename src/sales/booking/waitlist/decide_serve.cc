#include <utility>

#include "platform/base/check.h"
#include "sales/booking/decide.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/orders/find_seats.h"
#include "sales/booking/orders/opening.h"
#include "sales/booking/orders/order_pricing.h"
#include "sales/booking/waitlist/check_wish.h"
#include "sales/booking/waitlist/waiting_seats.h"
#include "sales/offer/fares.h"
#include "sales/offer/passenger_rules.h"
#include "sales/offer/price_party.h"
#include "sales/offer/promo.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

// A train that was added to the timetable, of which nobody has bought: it gets its stock first.
std::optional<departure_opened> opening_for_who_waits(sale const& s,
                                                      departure_row const* at,
                                                      departure_id id,
                                                      instant now) {
  auto const* const train = at == nullptr ? s.rules.schedule.find(id.service) : nullptr;
  if (train == nullptr || !s.rules.schedule.runs(id)) {
    return std::nullopt;
  }
  auto opened = opening_of(s.rules, *train, id);
  // What is over does not open once more.
  return now < opened.closes_at ? std::optional{std::move(opened)} : std::nullopt;
}

// Null: nothing of the departure can be given, as the timetable now is.
service const* train_of(sale const& s, departure_row const* at) {
  if (at == nullptr || !at->stock || (at->status && at->status->sales_closed)) {
    return nullptr;
  }
  auto const& schedule = s.rules.schedule;
  auto const* const train = schedule.find(at->id.service);
  return train != nullptr && is_as_opened(schedule, *train, *at) ? train : nullptr;
}

std::optional<berth_level> level_of(seat_position position) {
  switch (position) {
    case seat_position::lower_berth:
      return berth_level::lower;
    case seat_position::middle_berth:
      return berth_level::middle;
    case seat_position::upper_berth:
      return berth_level::upper;
    default:
      return std::nullopt;
  }
}

held_ticket ticket_for(waiting_row const& row, waiting_wish const& wish, std::size_t passenger) {
  auto const& who = row.passengers[passenger];
  auto const sold_as =
      wish.tickets.empty() ? waiting_ticket{wish.rules, who.offer} : wish.tickets[passenger];
  return {.passenger = who.passenger,
          .document = who.document,
          .type = who.type,
          .departure = wish.departure,
          .place_class = wish.place_class,
          .from = wish.from,
          .to = wish.to,
          .price = wish.prices[passenger],
          .coach = {},
          .label = {},
          .boards_after = wish.boards_after,
          .public_price = who.on_lap ? minor_units{} : wish.public_price,
          .rules = sold_as.rules,
          .offer = sold_as.offer};
}

// The deposit was for the dearest berth.
void pay_for_berth(held_ticket& ticket,
                   waiting_wish const& wish,
                   std::size_t passenger,
                   seat_position position) {
  auto const level = level_of(position);
  for (auto const& berth : wish.berths) {
    if (berth.level == level) {
      ticket.price = berth.prices[passenger];
      ticket.public_price = berth.public_price;
      if (!berth.tickets.empty()) ticket.offer = berth.tickets[passenger].offer;
    }
  }
}

// The n-th seat for the n-th of the party who needs one.
void sit_down(sale const& s,
              leg_place const& place,
              waiting_row const& row,
              waiting_wish const& wish,
              std::vector<held_ticket>& party) {
  auto who = place_seekers{.people = row.seats()};
  for (auto const& each : party) {
    if (each.place == ticket_place::lap) continue;
    who.extras.push_back(extra_with_seats(*s.rules.products, *each.offer));
  }
  auto const seats = find_seats(s, place, {}, who, {}).value().front().seats;
  auto next = seats.begin();
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    if (party[i].place == ticket_place::lap) continue;
    party[i].seat = *next++;
    auto const& seat = place.seats->seats[std::to_underlying(party[i].seat)];
    party[i].coach = s.rules.schedule.formations[place.coaches].coaches[seat.coach].number;
    party[i].label = seat.label;
    pay_for_berth(party[i], wish, i, seat.position);
  }
}

// A request of format 3 has its group discount still to get.
void add_group_discount(point_of_sale const& at,
                        std::span<ticket_price> prices,
                        std::span<held_ticket> tickets) {
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    auto const* const fare = find_fare(*at.rules.products, tickets[i].offer->product.code);
    prices[i].fare = tickets[i].price;
    prices[i].takes_discounts = fare == nullptr || fare->takes_discounts;
  }
  price_booking(at, prices, {prices.size()});
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    tickets[i].price = prices[i].price();
    for (auto const& each : prices[i].discounts) {
      tickets[i].offer.edit().discounts.push_back(each);
    }
  }
}

// Each level of berths was priced for the whole party, and the party may have got several.
void share_promo_again(waiting_wish const& wish,
                       std::span<ticket_price> prices,
                       std::span<held_ticket> tickets) {
  auto whole = wish.tickets.front().offer->promo.value();
  whole.unused = whole.percent_off > 0 ? minor_units{} : wish.discount;
  auto const minimum = std::exchange(whole.minimum_total, {});
  whole.first_travel_day = whole.last_travel_day = std::nullopt;
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    auto& share = tickets[i].offer.edit().promo.value();
    share.minimum_total = minimum;  // it still counts for refunds
    tickets[i].price += std::exchange(share.amount, {});
    prices[i].fare = total_fares(tickets.subspan(i, 1));
  }
  if (!apply_promo(whole, prices)) return;
  for (auto i = std::size_t{0}; i < tickets.size(); ++i) {
    tickets[i].price = tickets[i].price - prices[i].promo_amount;
    tickets[i].offer.edit().promo.value().amount = prices[i].promo_amount;
  }
}

order_granted grant(book const& b,
                    sale const& s,
                    service const& train,
                    departure_row const& at,
                    next_in_line const& next,
                    instant now) {
  auto const& row = *b.waitlist().find(next.order);
  auto const& wish = *next.wish;
  auto const place =
      open_place(s.rules.schedule, train, at, {wish.from, wish.to}, wish.place_class);
  auto out =
      order_granted{.order = b.order(next.order).id, .tickets = {}, .discount = wish.discount};
  auto people = std::vector<passenger_ref>{};
  for (auto i = std::size_t{0}; i < row.passengers.size(); ++i) {
    people.push_back(waiting_member(row.passengers[i]));
    out.tickets.push_back(ticket_for(row, wish, i));
    out.tickets.back().place = people.back().on_lap ? ticket_place::lap : next.place;
  }
  if (next.place == ticket_place::seat) sit_down(s, place, row, wish, out.tickets);
  auto prices = prices_of(out.tickets, {&place, 1}, people);
  if (wish.tickets.empty()) {
    add_group_discount({s.rules, {kWaitlistChannel, now}}, prices, out.tickets);
  } else if (!wish.berths.empty() && wish.discount > minor_units{}) {
    share_promo_again(wish, prices, out.tickets);
    out.discount = promo_use_of(out.tickets).value_or(promo_use{}).discount;
  }
  out.returned = row.deposit - total_price(out.tickets);
  return out;
}

// Nobody chose a train that is this late, or a seat away from their extra, so no fee binds them.
outcome with_rights(sale const& s, departure_row const& at, order_granted const& granted) {
  auto out = outcome{.events = {granted}, .answer = {}};
  auto const& ticket = granted.tickets.front();
  auto const late =
      at.status ? std::max(at.status->delay_at(ticket.from), at.status->arrival_delay_at(ticket.to))
                : seconds{0};
  auto const is_late = late > seconds{0} && late >= s.rules.limits.fee_free_delay;
  if (is_late || is_any_holder_away(*s.rules.products, granted.tickets)) {
    auto const all = ticket_indices(ticket_mask::first(granted.tickets.size()));
    auto const change = is_late ? order_change::delayed : order_change::schedule_changed;
    out.events.emplace_back(order_affected{.order = granted.order,
                                           .change = change,
                                           .tickets = all,
                                           .fee_free = all,
                                           .notifies = false,
                                           .delay = late});
  }
  return out;
}

}  // namespace

result<outcome> decide(book const& b, sale const& s, serve_waitlist const& asked, instant now) {
  auto const freed = b.waitlist().to_serve();
  auto const departure = freed ? freed : asked.released;
  if (!departure) {
    return outcome{};
  }
  auto const* const at = b.find(*departure);
  if (auto opened = opening_for_who_waits(s, at, *departure, now)) {
    return outcome{.events = {std::move(*opened)}, .answer = {}};
  }
  if (auto const* const train = train_of(s, at); train != nullptr) {
    if (auto const next =
            find_next_in_line(b, {.rules = s.rules, .train = *train, .at = *at, .now = now})) {
      return with_rights(s, *at, grant(b, s, *train, *at, *next, now));
    }
  }
  return outcome{.events = {waitlist_served{*departure}}, .answer = {}};
}

}  // namespace chepiao
