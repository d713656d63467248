#include <utility>

#include "platform/base/check.h"
#include "sales/booking/bundle_discounts.h"
#include "sales/booking/check_leg.h"
#include "sales/booking/decide.h"
#include "sales/booking/opening.h"
#include "sales/booking/passenger_rules.h"
#include "sales/booking/waiting_seats.h"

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
  auto opened = opening_of(s.rules, {.id = id, .stops = {}, .train = train});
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
          .public_price = wish.public_price,
          .rules = wish.rules,
          .offer = who.offer};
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
    }
  }
}

// The n-th seat for the n-th of the party.
void sit_down(sale const& s,
              std::uint32_t coaches,
              departure_stock const& stock,
              waiting_wish const& wish,
              std::vector<held_ticket>& party) {
  auto const position = stock.class_position(wish.place_class);
  CHECK(position.has_value());
  auto const seats = stock.choose(*position, {wish.from, wish.to}, party.size(),
                                  s.plans.places(coaches, wish.place_class), s.rules.policy);
  CHECK(seats.has_value());
  auto const& made_up = s.rules.schedule.formations[coaches];
  auto const* const of_class = made_up.find(wish.place_class);
  CHECK(of_class != nullptr);
  for (auto i = std::size_t{0}; i < party.size(); ++i) {
    auto const& seat = of_class->seats[std::to_underlying((*seats)[i])];
    party[i].seat = (*seats)[i];
    party[i].coach = made_up.coaches[seat.coach].number;
    party[i].label = seat.label;
    pay_for_berth(party[i], wish, i, seat.position);
  }
}

order_granted grant(book const& b,
                    sale const& s,
                    service const& train,
                    departure_row const& at,
                    next_in_line const& next,
                    instant now) {
  auto const& row = *b.waitlist().find(next.order);
  auto out = order_granted{.order = b.order(next.order).id,
                           .tickets = {},
                           .returned = row.deposit,
                           .discount = next.wish->discount};
  auto people = std::vector<passenger_ref>{};
  for (auto i = std::size_t{0}; i < row.passengers.size(); ++i) {
    people.push_back(passenger_of(row.passengers[i]));
    out.tickets.push_back(ticket_for(row, *next.wish, i));
    out.tickets.back().place = next.place;
  }
  if (next.place == ticket_place::seat) {
    sit_down(s, *formation_run(s.rules.schedule, train, &at), *at.stock, *next.wish, out.tickets);
  }
  auto const place =
      leg_place{.id = at.id, .stops = {next.wish->from, next.wish->to}, .train = &train};
  add_bundle_discounts({b, s.rules, {&place, 1}, sales_channel::web, now}, people, out.tickets);
  for (auto const& ticket : out.tickets) {
    out.returned = out.returned - ticket.price;
  }
  return out;
}

// Nobody chose a train that is this late, so the tickets get the right of those bought earlier.
outcome with_delay_rights(sale const& s, departure_row const& at, order_granted const& granted) {
  auto out = outcome{.events = {granted}, .answer = {}};
  auto const& ticket = granted.tickets.front();
  auto const late =
      at.status ? std::max(at.status->delay_at(ticket.from), at.status->arrival_delay_at(ticket.to))
                : seconds{0};
  if (late > seconds{0} && late >= s.rules.limits.fee_free_delay) {
    auto const all = ticket_indices((std::uint64_t{1} << granted.tickets.size()) - 1);
    out.events.emplace_back(order_affected{.order = granted.order,
                                           .change = order_change::delayed,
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
      return with_delay_rights(s, *at, grant(b, s, *train, *at, *next, now));
    }
  }
  return outcome{.events = {waitlist_served{*departure}}, .answer = {}};
}

}  // namespace chepiao
