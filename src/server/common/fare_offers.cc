#include "server/common/fare_offers.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/timetable/boarding_day.h"
#include "catalog/timetable/end_of_day.h"
#include "platform/text/json_text.h"

namespace chepiao::api {
namespace {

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

// A journey promises only what all its legs allow.
after_sale_summary stricter_terms(after_sale_summary const& a, after_sale_summary const& b) {
  return {.refund = std::max(a.refund, b.refund),
          .change = std::max(a.change, b.change),
          .until = std::min(a.until, b.until)};
}

}  // namespace

bool fare_offer::is_left_for(int adults) const {
  return left.value_or(adults) >= adults && is_for_type(*fare, "adult");
}

void fare_offer::add_leg(fare_offer const& other) {
  terms = stricter_terms(terms, other.terms);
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
}

void fare_lister::of_ride(service const& run,
                          direct_journey const& way,
                          free_counts const* counts,
                          std::vector<fare_offer>& out) const {
  out.clear();
  auto const ticket = new_ticket(run, way);
  auto const sale =
      product_sale{.sold_on = today_, .travel_day = ticket.travel_day, .channel = channel_};
  for (auto const* const fare : fares_) {
    if (!is_on_sale(*fare, sale)) {
      continue;
    }
    auto const& rules =
        rules_of_sale(catalog_, run, ticket, today_, code_in_rules(catalog_.products, *fare));
    auto const left = fare->capacity.transform([&](int capacity) {
      auto const sold =
          counts != nullptr ? counts->uses(fare->name.code, free_counts::kContingent) : 0;
      return std::max(capacity - sold, 0);
    });
    out.push_back({.fare = fare, .terms = summary_of(rules, ticket, now_), .left = left});
  }
}

void fare_lister::of_class(std::span<fare_offer const> of_ride,
                           product_ride const& ride,
                           minor_units standard_fare,
                           std::optional<minor_units> standard_child_fare,
                           std::vector<fare_offer>& out) const {
  out.clear();
  for (auto const& each : of_ride) {
    if (!is_in_scope(each.fare->conditions.rides, ride)) {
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

instant fare_lister::day_end(station_id at, service_day day) const {
  auto const [known, is_new] = day_ends_.try_emplace({at, day});
  if (is_new) {
    known->second = end_of_day(catalog_.schedule(), at, day);
  }
  return known->second;
}

ticket_terms fare_lister::new_ticket(service const& run, direct_journey const& way) const {
  auto const from = run.calls[std::to_underlying(way.from)].at;
  auto const travel_day = boarding_day(run, way.departure, way.from);
  return {.departs = way.departs,
          .travel_day_ends = day_end(from, travel_day),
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
  for (auto const& each : fares) {
    out += &each == fares.data() ? R"(,"products":[{"code":")" : R"(,{"code":")";
    out += each.fare->name.code;  // needs no escaping
    out += R"(","price":)";
    append_money(out, each.price, money);
    out += kFareTermsTexts.at(std::size_t{3} * std::to_underlying(each.terms.refund) +
                              std::to_underlying(each.terms.change));
    if (each.left) {
      out += R"(,"available":)";
      append_number(out, *each.left);
    }
    if (each.child_price) {
      out += R"(,"child_price":)";
      append_money(out, *each.child_price, money);
    }
    out += &each == &fares.back() ? "}]" : "}";
  }
}

}  // namespace chepiao::api
