#include "sales/offer/fare_lister.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "sales/offer/fares.h"
#include "sales/offer/product_uses.h"
#include "sales/offer/sale_terms.h"

namespace chepiao {
namespace {

constexpr auto kKnownRidesMax = std::size_t{32};

bool is_for_type(product const& fare, std::string_view passenger_type) {
  auto const& types = fare.conditions.passenger_types;
  return types.empty() || std::ranges::find(types, passenger_type) != types.end();
}

}  // namespace

bool fare_offer::is_left_for(int adults) const {
  return left.value_or(adults) >= adults && is_for_type(*fare, "adult");
}

void fare_offer::add_leg(fare_offer const& other) {
  // A journey promises only what all its legs allow.
  refund = std::max(refund, other.refund);
  change = std::max(change, other.change);
  left = std::min(left, other.left);
  price += other.price;
  child_price = child_price && other.child_price ? std::optional{*child_price + *other.child_price}
                                                 : std::nullopt;
}

fare_lister::fare_lister(point_of_sale const& at) : at_{at} {
  for (auto const& each : at.rules.products->products) {
    if (each.kind == product_kind::fare && each.is_on_sale) {
      fares_.push_back(&each);
    }
  }
  if (auto const* const rules = at.rules.after_sale) {
    for (auto const& set : rules->sets) {
      has_rules_by_kind_ |= !set.selector.kinds.empty();
      has_rules_by_number_ |= !set.selector.numbers.empty();
    }
  }
}

fare_lister::known_ride const& fare_lister::similar_ride(live_leg const& leg) const {
  auto const found = std::ranges::find_if(known_rides_, [&](known_ride const& known) {
    auto const later = leg.departs() - known.ticket.departs;
    return known.ticket.travel_day == leg.travel_day && known.ticket.from == leg.scheduled.from &&
           known.ticket.to == leg.scheduled.to && later >= milliseconds{0} &&
           later <= known.later_max &&
           (!has_rules_by_kind_ ||
            (known.run->kind == leg.train->kind && known.run->line == leg.train->line)) &&
           (!has_rules_by_number_ || known.run->numbers == leg.train->numbers);
  });
  return found != known_rides_.end() ? *found : add_ride(leg);
}

fare_lister::known_ride const& fare_lister::add_ride(live_leg const& leg) const {
  auto ride = known_ride{.run = leg.train, .ticket = new_ticket_terms(at_.rules.schedule, leg)};
  auto const sale = product_sale{at_.today, leg.travel_day, channel_name(at_.channel)};
  ride.fares.reserve(fares_.size());
  for (auto const* const fare : fares_) {
    if (!is_on_sale(*fare, sale)) {
      continue;
    }
    auto const& rules =
        rules_of_sale(at_.rules, leg, at_.today, code_in_rules(*at_.rules.products, *fare));
    auto const terms = summary_of(rules, ride.ticket, at_.now);
    ride.fares.push_back({.fare = fare, .refund = terms.refund, .change = terms.change});
    ride.later_max = std::min(ride.later_max, terms.later_max);
    terms_until_ = std::min(terms_until_, terms.until);
  }
  if (known_rides_.size() == kKnownRidesMax) {
    known_rides_.clear();
  }
  return known_rides_.emplace_back(std::move(ride));
}

void fare_lister::of_ride(live_leg const& leg,
                          free_counts const* counts,
                          std::vector<fare_offer>& out) const {
  out = similar_ride(leg).fares;
  for (auto& each : out) {
    if (each.fare->capacity) each.left = units_left(*each.fare, counts, leg.stops);
  }
}

void fare_lister::of_class(std::span<fare_offer const> of_ride,
                           product_ride const& ride,
                           minor_units standard_fare,
                           std::optional<minor_units> standard_child_fare,
                           std::vector<fare_offer>& out) const {
  out.clear();
  out.reserve(of_ride.size());
  for (auto const& each : of_ride) {
    // The default fare has no conditions.
    if (each.fare != &at_.rules.products->default_fare() &&
        !is_in_scope(each.fare->conditions.rides, ride)) {
      continue;
    }
    auto& offer = out.emplace_back(each);
    offer.price = fare_price(at_.rules.prices, *each.fare, standard_fare);
    if (standard_child_fare && is_for_type(*each.fare, "child")) {
      offer.child_price = fare_price(at_.rules.prices, *each.fare, *standard_child_fare);
    }
  }
}

minor_units fare_lister::default_price(minor_units standard_fare) const {
  return fare_price(at_.rules.prices, at_.rules.products->default_fare(), standard_fare);
}

}  // namespace chepiao
