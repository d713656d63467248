#include "sales/offer/extra_seats.h"

#include <algorithm>
#include <cstdlib>
#include <optional>
#include <tuple>
#include <utility>

#include "sales/inventory/refusals.h"

namespace chepiao {
namespace {

product const* with_seats(product_book const& products, std::string_view code) {
  auto const* const extra = products.find(code, product_kind::extra);
  return extra != nullptr && !extra->seats.empty() ? extra : nullptr;
}

bool is_kept(seat_chooser const& on, seat_index seat) {
  return std::ranges::count(on.kept, seat, &extra_seat::seat) > 0;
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
    return std::tuple{is_kept(on, seat), std::abs(there.coach - here.coach),
                      std::abs(there.row - here.row), there.section != here.section,
                      std::abs(there.column - here.column)};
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
  for (auto const& each : who.extras) {
    auto const* const extra = with_seats(products, each.code);
    if (extra != nullptr && (each.legs >> leg & 1U) != 0) return extra;
  }
  return nullptr;
}

product const* extra_with_seats(product_book const& products, ticket_offer const& sold) {
  for (auto const& each : sold.extras) {
    if (auto const* const extra = with_seats(products, each.name.code)) return extra;
  }
  return nullptr;
}

std::vector<extra_seat> extra_seats(product_book const& products,
                                    formation const& vehicle,
                                    class_seats const& of,
                                    product_ride const* ride) {
  auto out = std::vector<extra_seat>{};
  for (auto const& extra : products.products) {
    if (extra.seats.empty() || (ride != nullptr && !is_in_scope(extra.conditions.rides, *ride))) {
      continue;
    }
    for (auto const& name : extra.seats) {
      for (auto i = std::uint16_t{0}; i < of.seats.size(); ++i) {
        if (is_seat_called(vehicle, of.seats[i], name) &&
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

bool seat_chooser::allows(std::span<seat_index const> named) const {
  auto others_free =
      std::size_t{kept.empty() ? std::uint16_t{0} : stock.count_free(position, stops)};
  auto unclaimed = std::vector(holders.begin(), holders.end());
  auto is_own = true;
  for (auto const& [seat, extra] : kept) {
    if (stock.is_free(position, seat, stops)) --others_free;
    if (std::ranges::count(named, seat) == 0) continue;
    auto const holder = std::ranges::find(unclaimed, extra);
    is_own = is_own && holder != unclaimed.end();
    if (holder != unclaimed.end()) unclaimed.erase(holder);
  }
  return is_own || others_free < named.size();
}

}  // namespace chepiao
