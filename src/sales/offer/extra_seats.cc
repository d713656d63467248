#include "sales/offer/extra_seats.h"

#include <algorithm>
#include <bitset>
#include <cstdlib>
#include <optional>
#include <tuple>
#include <utility>

#include "catalog/fare/seat_names.h"
#include "sales/command/product_refusals.h"
#include "sales/inventory/refusals.h"

namespace chepiao {
namespace {

// Of several extras with seats, a wheelchair place comes first.
void keep_first(product_book const& products, std::string_view code, product const*& first) {
  auto const* const extra = products.find(code, product_kind::extra);
  if (extra == nullptr || extra->seats.empty()) return;
  if (first == nullptr || extra->category == extra_category::wheelchair) first = extra;
}

// The free seats, from the best for a companion of whoever sits on `own`.
std::vector<seat_index> seats_near(seat_chooser const& on, seat_index own) {
  auto out = std::vector<seat_index>{};
  for (auto i = std::uint16_t{0}; i < on.stock.seats_in(on.position); ++i) {
    if (on.stock.is_free(on.position, seat_index{i}, on.stops)) out.push_back(seat_index{i});
  }
  auto const& here = on.places[std::to_underlying(own)];
  std::ranges::stable_sort(out, {}, [&](seat_index seat) {
    auto const& there = on.places[std::to_underlying(seat)];
    return std::tuple{std::ranges::count(on.kept, seat, &extra_seat::seat),
                      std::abs(there.coach - here.coach), std::abs(there.row - here.row),
                      there.section != here.section, std::abs(there.column - here.column)};
  });
  return out;
}

// Nothing if no holder finds a seat of their extra. Requires enough free seats.
std::optional<chosen_seats> around_holders(seat_chooser const& on, std::size_t people) {
  auto own = std::vector<std::optional<seat_index>>(people);
  for (auto const& [seat, extra] : on.kept) {
    for (auto i = std::size_t{0}; i < std::min(people, on.holders.size()); ++i) {
      if (on.holders[i] == extra && !own[i] && on.stock.is_free(on.position, seat, on.stops)) {
        own[i] = seat;
        break;
      }
    }
  }
  auto const first = std::ranges::find_if(own, &std::optional<seat_index>::has_value);
  if (first == own.end()) return std::nullopt;
  auto near = seats_near(on, first->value());
  std::erase_if(near, [&](seat_index seat) { return std::ranges::count(own, seat) > 0; });
  auto out = chosen_seats{};
  auto next = near.begin();
  for (auto const& seat : own) out.push_back(seat ? *seat : *next++);
  return out;
}

}  // namespace

product const* extra_with_seats(product_book const& products,
                                passenger_ref const& who,
                                std::size_t leg) {
  product const* out = nullptr;
  for (auto const& each : who.extras) {
    if ((each.legs >> leg & 1U) != 0) keep_first(products, each.code, out);
  }
  return out;
}

product const* extra_with_seats(product_book const& products, ticket_offer const& sold) {
  product const* out = nullptr;
  for (auto const& each : sold.extras) keep_first(products, each.name.code, out);
  return out;
}

product const* extra_away_from(product_book const& products, held_ticket const& t) {
  auto const* const extra = extra_with_seats(products, *t.offer);
  if (t.place == ticket_place::lap) return nullptr;
  auto const is_own = [&](auto const& name) { return is_seat_called(name, t.coach, t.label); };
  return extra != nullptr && std::ranges::none_of(extra->seats, is_own) ? extra : nullptr;
}

bool is_any_holder_away(product_book const& products, std::span<held_ticket const> tickets) {
  return std::ranges::any_of(tickets, [&](auto const& t) { return extra_away_from(products, t); });
}

bool has_seats_for(product const& what, timetable const& schedule, offered_leg const& leg) {
  return what.seats.empty() || std::ranges::any_of(schedule.formations, [&](auto const& vehicle) {
           auto const is_named = [&](seat const& each, std::string const& name) {
             return is_seat_called(name, vehicle.coaches[each.coach].number, each.label);
           };
           auto const& seats = leg.seats->seats;
           return vehicle.find(leg.place_class) == leg.seats &&
                  std::ranges::find_first_of(seats, what.seats, is_named) != seats.end();
         });
}

std::vector<extra_seat> extra_seats(product_book const& products,
                                    formation const& vehicle,
                                    class_seats const& of,
                                    product_ride const* ride) {
  auto out = std::vector<extra_seat>{};
  for (auto const& extra : products.products) {
    for (auto const& name : extra.seats) {
      if (ride != nullptr && !is_in_scope(extra.conditions.rides, *ride)) break;
      for (auto i = std::uint16_t{0}; std::cmp_less(i, of.seats.size()); ++i) {
        if (is_seat_called(name, vehicle.coaches[of.seats[i].coach].number, of.seats[i].label) &&
            std::ranges::count(out, seat_index{i}, &extra_seat::seat) == 0) {
          out.push_back({seat_index{i}, &extra});
        }
      }
    }
  }
  return out;
}

result<chosen_seats> seat_chooser::choose(party const& people) const {
  if (!kept.empty() && stock.count_free(position, stops) >= people.size) {
    if (people.wish.how != seat_wish::force::strictly) {
      if (auto seats = around_holders(*this, people.size)) return *std::move(seats);
    }
    auto except = std::vector<seat_index>{};
    for (auto const& each : kept) except.push_back(each.seat);
    auto others = stock.choose(position, stops, people, places, policy, except);
    if (others || others.error().code != refusal_code::sold_out) return others;
  }
  return stock.choose(position, stops, people, places, policy);
}

result<chosen_seats> seat_chooser::assign(chosen_seats named) const {
  auto is_seated = std::bitset<kPartyMax>{};
  auto is_own = true;
  auto kept_free = std::size_t{0};
  for (auto const& [seat, extra] : kept) {
    if (stock.is_free(position, seat, stops)) ++kept_free;
    auto const at = std::ranges::find(named, seat);
    if (at == named.end()) continue;
    auto const is_waiting = [&](std::size_t i) {
      return i < holders.size() && holders[i] == extra && !is_seated[i];
    };
    auto holder = static_cast<std::size_t>(at - named.begin());
    for (auto i = std::size_t{0}; i < named.size() && !is_waiting(holder); ++i) holder = i;
    is_own = is_own && is_waiting(holder);
    if (!is_waiting(holder)) continue;
    is_seated.set(holder);
    std::swap(*at, named[holder]);
  }
  if (is_own || stock.count_free(position, stops) - kept_free < named.size()) return named;
  return refuse(refusal_code::seat_kept_for_extra);
}

}  // namespace chepiao
