#include <algorithm>
#include <string_view>

#include "sim/director.h"

// What buyers want, right and wrong.

namespace chepiao::sim {
namespace {

constexpr auto kNewestOrders = std::uint64_t{4};

}  // namespace

wish director::draw_wish(stage const& s) {
  auto const n = ++wishes_;
  auto const& known = s.people().known();
  if (!known.empty() && chance_.percent(3)) {
    --wishes_;
    return draw_child(s);
  }
  if (known.empty() || chance_.percent(weather_.hurry)) {
    auto const account = any_account();
    if (chance_.percent(weather_.waits)) {
      return {.number = n, .account = account, .what = draw_join(s)};
    }
    return {.number = n, .account = account, .what = draw_hold(s)};
  }
  auto const o = any_order(s);
  auto const roll = chance_.below(100);
  if (roll < 50) {
    return {.number = n, .account = o.account, .what = pay_wish{o.order}};
  }
  if (roll < 65) {
    return {.number = n, .account = o.account, .what = draw_refund(o.order)};
  }
  if (roll < 82) {
    return {.number = n, .account = o.account, .what = draw_change(s, o.order)};
  }
  if (roll < 92) {
    return {.number = n, .account = o.account, .what = cancel_wish{o.order}};
  }
  return {.number = n, .account = o.account, .what = draw_entry(s, o.order)};
}

director::owned_order director::any_order(stage const& s) {
  auto const& known = s.people().known();
  if (known.empty() || chance_.percent(2)) {
    return {.order = 0, .account = any_account()};
  }
  auto const newest = std::min<std::uint64_t>(known.size(), kNewestOrders);
  auto const back = chance_.percent(75) ? chance_.below(newest) : chance_.below(known.size());
  auto const n = known[known.size() - 1 - back];
  return {.order = n, .account = chance_.percent(3) ? any_account() : s.people().find(n)->account};
}

refund_wish director::draw_refund(wish_number order) {
  auto out = refund_wish{.order = order, .tickets = {}, .of = draw_whose()};
  for (auto left = chance_.below(3); left > 0; --left) {
    out.tickets.push_back(static_cast<std::uint8_t>(chance_.below(4)));
  }
  out.by_staff = chance_.percent(15);
  return out;
}

// Some gates lose their network for hours, and some have a wrong clock.
enter_wish director::draw_entry(stage const& s, wish_number order) {
  auto out = enter_wish{
      .order = order, .ticket = static_cast<std::uint8_t>(chance_.below(3)), .of = draw_whose()};
  if (chance_.percent(30)) {
    auto const since = std::chrono::duration_cast<seconds>(s.now() - kStart).count();
    auto const late = chance_.below(8 * 3600);
    auto const at = chance_.percent(10) ? since + static_cast<std::int64_t>(late)
                                        : since - static_cast<std::int64_t>(late);
    out.seen = seconds{std::max<std::int64_t>(at, 0)};
  }
  return out;
}

std::vector<leg_wish> director::legs_of(wish const& w) {
  if (auto const* const other = std::get_if<change_wish>(&w.what)) {
    return {other->leg};
  }
  if (auto const* const join = std::get_if<join_wish>(&w.what)) {
    return join->wishes;
  }
  return std::get<hold_wish>(w.what).legs;
}

// Mostly from where they wanted to go, on another day, to another place or in another class.
change_wish director::draw_change(stage const& s, wish_number order) {
  auto out = change_wish{.order = order, .tickets = {}, .leg = draw_leg(s), .of = draw_whose()};
  for (auto left = chance_.below(3); left > 0; --left) {
    out.tickets.push_back(static_cast<std::uint8_t>(chance_.below(3)));
  }
  auto const* const made = s.people().find(order);
  if (auto const* const hold = made == nullptr ? nullptr : std::get_if<hold_wish>(&made->what)) {
    out.channel = hold->channel;
  }
  if (made != nullptr && chance_.percent(85)) {
    auto const legs = legs_of(*made);
    auto const before = out.leg;
    out.leg = legs[chance_.below(legs.size())];
    out.leg.seats.clear();
    out.leg.day = chance_.percent(60) ? before.day : out.leg.day;
    out.leg.place_class = before.place_class;
    if (chance_.percent(30) && before.to > out.leg.from && before.line == out.leg.line) {
      out.leg.to = before.to;
    }
  }
  if (chance_.percent(10)) {
    name_seats(out.leg, 1);
  }
  return out;
}

leg_wish director::draw_leg(stage const& s) {
  auto const line = static_cast<std::uint32_t>(chance_.below(kLines));
  auto const stops = railway::stops(service_id{line});
  auto const from = chance_.below(stops - std::uint64_t{1});
  auto const to = chance_.percent(2) ? from : chance_.between(from + 1, stops - std::uint64_t{1});
  auto const day = chance_.percent(4) ? static_cast<std::int32_t>(chance_.below(8)) - 2
                                      : static_cast<std::int32_t>(chance_.below(2));
  return {.line = line,
          .day = day_of(s.now()) - day_of(kStart) + day,
          .from = static_cast<std::uint16_t>(from),
          .to = static_cast<std::uint16_t>(to),
          .place_class = static_cast<std::uint8_t>(chance_.percent(20) ? 1 : 0),
          .seats = {}};
}

void director::name_seats(leg_wish& leg, std::size_t people) {
  auto const seats = railway::seats(service_id{leg.line}, place_class_id{leg.place_class});
  auto const first = chance_.below(seats + std::uint64_t{1});
  for (auto i = std::size_t{0}; i < people; ++i) {
    auto const same = i > 0 && chance_.percent(3);
    leg.seats.push_back(static_cast<std::uint16_t>(same ? first : first + i));
  }
}

char director::draw_person() {
  static constexpr auto kKnown = std::string_view{"ABCDEFSTU"};
  auto const roll = chance_.below(100);
  if (roll < 15) return kKnown[chance_.below(kKnown.size())];
  if (roll < 30) return 'c';
  if (roll < 36) return 'l';
  return roll < 42 ? 's' : 'a';
}

void director::draw_places(leg_wish& leg, std::size_t people) {
  if (chance_.percent(20)) {
    name_seats(leg, people);
  } else if (chance_.percent(20)) {
    leg.standing = static_cast<std::uint8_t>(chance_.between(1, 2));
  }
  if (chance_.percent(15)) {
    leg.parts = static_cast<std::uint8_t>(chance_.percent(3) ? 9 : chance_.between(2, 4));
  }
}

std::string director::draw_people() {
  auto out = std::string{};
  auto const people = chance_.percent(3) ? 6 : chance_.between(1, 4);
  for (auto i = std::uint64_t{0}; i < people; ++i) {
    auto const twin = i > 0 && chance_.percent(1);
    auto const who = draw_person();
    out += twin ? 't' : who == 'l' ? 'c' : who;  // nobody waits for a place on a lap
  }
  return out;
}

// Mostly for what is sold out: everything else is refused.
join_wish director::draw_join(stage const& s) {
  auto out = join_wish{.wishes = {}, .people = draw_people()};
  auto const free = [&](leg_wish const& w) {
    return s.sold().grid().free({service_id{w.line}, day_of(kStart) + w.day},
                                place_class_id{w.place_class}, w.from, w.to);
  };
  for (auto left = chance_.between(1, 4); left > 0; --left) {
    auto wish = draw_leg(s);
    auto const can_wait_for = [&](leg_wish const& w) {
      auto const seats = railway::seats(service_id{w.line}, place_class_id{w.place_class});
      return seats >= out.people.size() && free(w) < out.people.size();
    };
    for (auto tries = 0; tries < 20 && !can_wait_for(wish); ++tries) {
      wish = draw_leg(s);
    }
    if (can_wait_for(wish) || chance_.percent(3)) {
      out.wishes.push_back(std::move(wish));
    }
  }
  if (out.wishes.empty()) {
    out.wishes.push_back(draw_leg(s));
  }
  auto const& offered = waitlist_limits{}.cut_offs;
  out.cut_off = offered.at(chance_.below(chance_.percent(80) ? 3 : 6));
  out.also = chance_.percent(25) ? any_order(s).order : 0;
  return out;
}

hold_wish director::draw_hold(stage const& s) {
  auto out = hold_wish{.legs = {}, .people = {}};
  auto const people = chance_.percent(3) ? 6 : chance_.between(1, 4);
  for (auto i = std::uint64_t{0}; i < people; ++i) {
    auto const twin = i > 0 && chance_.percent(1);
    out.people += twin ? 't' : draw_person();
  }
  out.channel = static_cast<sales_channel>(chance_.percent(70) ? 0 : chance_.between(1, 2));
  for (auto left = chance_.percent(70) ? 1 : chance_.between(2, 3); left > 0; --left) {
    auto leg = draw_leg(s);
    draw_places(leg, people);
    out.legs.push_back(std::move(leg));
  }
  return out;
}

// A child that travels by itself, on the train of an order that somebody made.
wish director::draw_child(stage const& s) {
  auto const o = any_order(s);
  auto out = hold_wish{.legs = {}, .people = "c", .along = o.order};
  auto const* const other = s.people().find(o.order);
  auto const* const hold = other == nullptr ? nullptr : std::get_if<hold_wish>(&other->what);
  out.legs.push_back(hold == nullptr ? draw_leg(s) : hold->legs.front());
  auto& leg = out.legs.front();
  leg.seats.clear();
  if (chance_.percent(20)) {
    leg.to = static_cast<std::uint16_t>(leg.to + 1);
  }
  return {.number = ++wishes_, .account = o.account, .what = std::move(out)};
}

}  // namespace chepiao::sim
