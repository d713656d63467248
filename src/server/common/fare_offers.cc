#include "server/common/fare_offers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "platform/base/enum_table.h"
#include "platform/text/append_all.h"
#include "platform/text/json_text.h"

namespace chepiao::api {
namespace {

constexpr auto kKnownRidesMax = std::size_t{32};

bool is_for_type(product const& fare, std::string_view passenger_type) {
  auto const& types = fare.conditions.passenger_types;
  return types.empty() || std::ranges::find(types, passenger_type) != types.end();
}

// What the engine does with a ticket that has no rule set.
after_sale_rules const& terms_without_rules() {
  static auto const rules = [] {
    auto out = after_sale_rules{};
    out.refund.tiers.emplace_back();
    out.change.times = ticket_change_rules::count::never;
    return out;
  }();
  return rules;
}

// By the cost of a refund, and then of a change.
constexpr auto kFareTermsTexts = std::to_array<std::string_view>({
    R"(,"terms":{"refund":"free","change":"free"})",
    R"(,"terms":{"refund":"free","change":"fee"})",
    R"(,"terms":{"refund":"free","change":"none"})",
    R"(,"terms":{"refund":"fee","change":"free"})",
    R"(,"terms":{"refund":"fee","change":"fee"})",
    R"(,"terms":{"refund":"fee","change":"none"})",
    R"(,"terms":{"refund":"none","change":"free"})",
    R"(,"terms":{"refund":"none","change":"fee"})",
    R"(,"terms":{"refund":"none","change":"none"})",
});
static_assert(kFareTermsTexts.size() == kEnumCount<after_sale_cost> * kEnumCount<after_sale_cost>);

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

fare_lister::fare_lister(catalog_snapshot const& catalog, instant now, std::string_view channel)
    : catalog_{catalog}, now_{now}, today_{catalog.schedule().today(now)}, channel_{channel} {
  for (auto const& each : catalog.products.products) {
    if (each.kind == product_kind::fare && each.is_on_sale) {
      fares_.push_back(&each);
    }
  }
  if (auto const& rules = catalog.content.rules) {
    for (auto const& set : rules->sets) {
      has_rules_by_kind_ |= !set.selector.kinds.empty();
      has_rules_by_number_ |= !set.selector.numbers.empty();
    }
  }
}

fare_lister::known_ride const& fare_lister::similar_ride(service const& run,
                                                         direct_journey const& way) const {
  auto const from = run.calls[std::to_underlying(way.from)].at;
  auto const to = run.calls[std::to_underlying(way.to)].at;
  auto const day = boarding_day(run, way.departure, way.from);
  auto const found = std::ranges::find_if(known_rides_, [&](known_ride const& known) {
    auto const later = way.departs - known.ticket.departs;
    return known.ticket.travel_day == day && known.ticket.from == from && known.ticket.to == to &&
           later >= milliseconds{0} && later <= known.later_max &&
           (!has_rules_by_kind_ || known.run->kind == run.kind) &&
           (!has_rules_by_number_ || known.run->numbers == run.numbers);
  });
  return found != known_rides_.end() ? *found : add_ride(run, way);
}

fare_lister::known_ride const& fare_lister::add_ride(service const& run,
                                                     direct_journey const& way) const {
  auto ride = known_ride{.run = &run, .ticket = new_ticket_terms(catalog_.schedule(), run, way)};
  auto const sale =
      product_sale{.sold_on = today_, .travel_day = ride.ticket.travel_day, .channel = channel_};
  ride.fares.reserve(fares_.size());
  for (auto const* const fare : fares_) {
    if (!is_on_sale(*fare, sale)) {
      continue;
    }
    auto const& rules =
        rules_of_sale(catalog_, run, ride.ticket, today_, code_in_rules(catalog_.products, *fare));
    auto const terms = summary_of(rules, ride.ticket, now_);
    ride.fares.push_back({.fare = fare, .refund = terms.refund, .change = terms.change});
    ride.later_max = std::min(ride.later_max, terms.later_max);
    terms_until_ = std::min(terms_until_, terms.until);
  }
  if (known_rides_.size() == kKnownRidesMax) {
    known_rides_.clear();
  }
  return known_rides_.emplace_back(std::move(ride));
}

void fare_lister::of_ride(service const& run,
                          direct_journey const& way,
                          free_counts const* counts,
                          std::vector<fare_offer>& out) const {
  out = similar_ride(run, way).fares;
  for (auto& each : out) {
    if (auto const capacity = each.fare->capacity) {
      auto const sold =
          counts != nullptr ? counts->uses(each.fare->name.code, free_counts::kContingent) : 0;
      each.left = std::max(*capacity - sold, 0);
    }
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
    if (each.fare != &catalog_.products.default_fare() &&
        !is_in_scope(each.fare->conditions.rides, ride)) {
      continue;
    }
    auto& offer = out.emplace_back(each);
    offer.price = product_price(*each.fare, catalog_.prices(), standard_fare);
    if (standard_child_fare && is_for_type(*each.fare, "child")) {
      offer.child_price = product_price(*each.fare, catalog_.prices(), *standard_child_fare);
    }
  }
}

minor_units fare_lister::default_price(minor_units standard_fare) const {
  return product_price(catalog_.products.default_fare(), catalog_.prices(), standard_fare);
}

after_sale_rules const& rules_of_sale(catalog_snapshot const& catalog,
                                      service const& run,
                                      ticket_terms const& ticket,
                                      service_day sold_on,
                                      std::string_view product) {
  auto const& rules = catalog.content.rules;
  return rules
             ? rules->choose(run, ticket.from, ticket.to, sold_on, catalog.schedule(), {}, product)
             : terms_without_rules();
}

std::string_view code_in_rules(product_book const& products, product const& fare) {
  auto const is_standard = &fare == &products.default_fare() && !products.has_own_default;
  return is_standard ? std::string_view{} : std::string_view{fare.name.code};
}

ticket_terms new_ticket_terms(timetable const& schedule,
                              service const& run,
                              direct_journey const& way) {
  auto const from = run.calls[std::to_underlying(way.from)].at;
  auto const travel_day = boarding_day(run, way.departure, way.from);
  return {.departs = way.departs,
          .travel_day_ends = end_of_day(schedule, from, travel_day),
          .travel_day = travel_day,
          .from = from,
          .to = run.calls[std::to_underlying(way.to)].at,
          .marks = {}};
}

bool is_on_sale_today(product const& what, service_day today, std::string_view channel) {
  auto const first_day =
      std::max(today + what.conditions.days_ahead_min, what.conditions.travel.from);
  return is_on_sale(what, {.sold_on = today, .travel_day = first_day, .channel = channel});
}

void append_fares(std::string& out, std::span<fare_offer const> fares, currency const& money) {
  if (fares.empty()) {
    return;
  }
  append_all(out, R"(,"products":[)");
  for (auto const& each : fares) {
    append_all(out, R"({"code":")", each.fare->name.code, R"(","price":)");  // needs no escaping
    append_money(out, each.price, money);
    append_all(out, kFareTermsTexts.at(std::size_t{3} * std::to_underlying(each.refund) +
                                       std::to_underlying(each.change)));
    if (each.left) {
      append_all(out, R"(,"available":)", *each.left);
    }
    if (each.child_price) {
      out += R"(,"child_price":)";
      append_money(out, *each.child_price, money);
    }
    append_all(out, "},");
  }
  out.back() = ']';
}

}  // namespace chepiao::api
