#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "contract/search.h"
#include "platform/text/json_text.h"
#include "server/common/dated_answer.h"
#include "server/common/query.h"
#include "server/endpoint/endpoint_table.h"
#include "server/v1/endpoints.h"
#include "server/v1/journey_finder.h"
#include "server/v1/journey_wish.h"

// The lowest bookable price on each day of a range, from the journeys that a search with the same
// criteria finds.

namespace chepiao::api::v1 {
namespace {

// Each day with changes costs a run of the planner.
constexpr auto kFareDays = number_range{.least = 1, .most = 42, .otherwise = 7};
constexpr auto kFareDaysWithChanges = number_range{.least = 1, .most = 7, .otherwise = 7};

// A day has the highest status of its journeys.
enum class fare_status : std::uint8_t {
  no_service,
  not_bookable,
  sold_out,
  not_on_sale_yet,
  available,
};
constexpr auto kFareStatusNames = std::to_array<std::string_view>(
    {"no_service", "not_bookable", "sold_out", "not_on_sale_yet", "available"});

struct lowest_fare {
  fare_status status = fare_status::no_service;
  std::optional<minor_units> price = std::nullopt;  // when available
  product const* fare = nullptr;                    // of that price, if all its legs have one fare

  void merge(lowest_fare const& other) {
    status = std::max(status, other.status);
    if (other.price && (!price || count(*other.price) < count(*price))) {
      price = other.price;
      fare = other.fare;
    }
  }
};

// A standing place costs as much as a seat.
lowest_fare lowest_fare_of_train(leg_offer const& train, std::uint16_t passengers) {
  auto out = lowest_fare{.status = fare_status::sold_out};
  for (auto const& each : train.classes) {
    auto const* const fare = each.cheapest_fare(passengers);
    if (fare != nullptr && each.available + each.standing.value_or(0) >= passengers) {
      out.merge({.status = fare_status::available, .price = fare->price, .fare = fare->fare});
    }
  }
  return out;
}

lowest_fare lowest_fare_of(journey_offer const& offer,
                           sale_start const& start,
                           std::uint16_t passengers) {
  auto const is_cancelled_leg = [](leg_offer const& leg) { return leg.status.leg.cancelled; };
  auto const is_for_sale = [](leg_offer const& leg) {
    return leg.status.is_sold() && std::ranges::any_of(leg.classes, [](auto const& each) {
             return each.price.has_value();
           });
  };
  if (std::ranges::any_of(offer.legs, is_cancelled_leg)) {
    return {.status = fare_status::no_service};
  }
  if (!std::ranges::all_of(offer.legs, is_for_sale)) {
    return {.status = fare_status::not_bookable};
  }
  for (auto i = std::size_t{0}; i < offer.legs.size(); ++i) {
    if (start(*offer.legs[i].run, offer.way.legs[i].departure, offer.way.legs[i].from)) {
      return {.status = fare_status::not_on_sale_yet};
    }
  }
  if (offer.legs.size() == 1) {
    return lowest_fare_of_train(offer.legs.front(), passengers);
  }
  auto const* const fare = offer.legs.front().cheapest_fare;
  auto const is_one_fare = std::ranges::all_of(
      offer.legs, [fare](leg_offer const& leg) { return leg.cheapest_fare == fare; });
  return {.status = offer.price ? fare_status::available : fare_status::sold_out,
          .price = offer.price,
          .fare = is_one_fare ? fare : nullptr};
}

journey_wish with_only_available(journey_wish criteria, bool only_available) {
  criteria.only_available = only_available;
  return criteria;
}

// Searches days for their lowest fare.
class fare_search {
 public:
  fare_search(public_context const& c, journey_wish const& criteria, instant now)
      : any_criteria_{with_only_available(criteria, false)},
        bookable_criteria_{with_only_available(criteria, true)},
        any_{c, any_criteria_, now},
        bookable_{c, bookable_criteria_, now} {}

  journey_places const& places() const { return any_criteria_.places; }
  bool has_fare_choice() const { return any_.fares().has_choice(); }

  // All that can affect these days: a new delay may bring one within `arrive_by`.
  std::vector<direct_journey> direct_trains(service_day first, int days) {
    for (auto i = 0; i < days && is_in_presale(first + i); ++i) {
      any_.direct(first + i);
    }
    return any_.direct_trains_seen();
  }

  // Direct trains count apart: a slow one is often the cheapest, and the planner leaves it out.
  lowest_fare operator()(service_day day) {
    if (!is_in_presale(day)) {
      return {.status = fare_status::not_on_sale_yet};
    }
    auto out = lowest_of(any_.direct(day));
    if (any_criteria_.changes_max > 0) {
      out.merge(lowest_of(bookable_.best(day)));
      if (out.status == fare_status::no_service) {  // or is everything sold out?
        out.merge(lowest_of(any_.best(day)));
      }
    }
    return out;
  }

 private:
  bool is_in_presale(service_day day) const { return day <= any_.start().last_day(); }

  lowest_fare lowest_of(std::vector<planned_journey> journeys) const {
    auto out = lowest_fare{};
    for (auto const& offer : any_.offers(std::move(journeys))) {
      out.merge(lowest_fare_of(offer, any_.start(), any_criteria_.passengers));
    }
    return out;
  }

  journey_wish any_criteria_;
  journey_wish bookable_criteria_;
  journey_finder any_;
  journey_finder bookable_;
};

std::string lowest_fares_text(fare_search& search,
                              service_day first,
                              int days,
                              currency const& money) {
  auto out = std::string{R"({"days":[)"};
  for (auto i = 0; i < days; ++i) {
    auto const day = first + i;
    auto const fare = search(day);
    fmt::format_to(std::back_inserter(out), R"({}{{"date":"{}","status":"{}","price":)",
                   i == 0 ? "" : ",", to_text(day),
                   kFareStatusNames.at(std::to_underlying(fare.status)));
    if (fare.price) {
      append_money(out, *fare.price, money);
    } else {
      out += "null";
    }
    if (fare.fare != nullptr && search.has_fare_choice()) {
      out += R"(,"product":)";
      append_quoted(out, fare.fare->name.code);
    }
    out += '}';
  }
  out += "]}";
  return out;
}

// None with changes, where a sale or cancellation on any train can alter the response.
// It has no space, unlike the keys of plain searches in the same cache.
std::optional<std::string> fares_cache_key(journey_wish const& criteria, int days) {
  if (criteria.changes_max > 0) {
    return std::nullopt;
  }
  auto const unset = std::chrono::minutes{-1};
  auto key = fmt::format(
      "fares/{}/{}/{}/{}/{}/{}/{}", criteria.channel, to_text(criteria.places.day), days,
      criteria.passengers, criteria.depart_after.value_or(unset).count(),
      criteria.arrive_by.value_or(unset).count(), criteria.not_before.time_since_epoch().count());
  for (auto const* const stations : {&criteria.places.from, &criteria.places.to}) {
    key += '/';
    for (auto const station : *stations) {
      fmt::format_to(std::back_inserter(key), "{},", std::to_underlying(station));
    }
  }
  return key;
}

// A cache entry without its body. Make it first: versions must be read before counts.
search_answer fares_cache_entry(
    public_context const& c, fare_search& search, service_day first, int days, instant now) {
  auto const trains = search.direct_trains(first, days);
  auto entry =
      dated_answer{c.schedule, c.catalog.limits, c.inventory.seats(), c.catalog.quotas.get(), now}
          .over(trains, [](auto const&...) {});
  auto const& places = search.places();
  for (auto const& way : journeys_to_catch(c.schedule, places.from, places.to, first, now)) {
    if (way.departs <= now) {
      entry.overdue.push_back({way, announced_delay(c.inventory.seats(), way)});
    }
  }
  entry.from = now;  // the search has left out the trains that are gone
  return entry;
}

result<http::response> lowest_fares_response(public_context const& c,
                                             journey_wish const& criteria,
                                             int days) {
  auto const now = c.time.now();
  auto search = fare_search{c, criteria, now};
  auto key = fares_cache_key(criteria, days);
  if (!key) {
    return private_json(200,
                        lowest_fares_text(search, criteria.places.day, days, c.schedule.money));
  }
  auto entry = fares_cache_entry(c, search, criteria.places.day, days, now);
  auto body = lowest_fares_text(search, criteria.places.day, days, c.schedule.money);
  entry.body = std::make_shared<std::string const>(body);
  c.version.searches.keep(std::move(*key), std::move(entry));
  return private_json(200, std::move(body));
}

void get_lowest_fares(public_context const& c, reply_to reply) {
  auto const now = c.time.now();
  auto criteria = read_wish(c, now);
  if (!criteria) return reply->respond(search_error(c, criteria.error()).response());
  auto const day_count =
      query_number(c.request, "days", criteria->changes_max > 0 ? kFareDaysWithChanges : kFareDays);
  if (!day_count) return reply->respond(refused(day_count.error()));
  auto const days = static_cast<int>(*day_count);
  if (auto const key = fares_cache_key(*criteria, days)) {
    if (auto const cached = c.version.searches.find(*key, now, c.inventory.seats())) {
      return reply->respond(private_json(200, *cached->body));
    }
  }
  auto search = [&c, wanted = *std::move(criteria), days] {
    return lowest_fares_response(c, wanted, days);
  };
  respond_when_done(c, c.run_on(pool_name::planners, std::move(search)), std::move(reply));
}

}  // namespace

void add_lowest_fare_endpoints(endpoint_table& table) {
  table.add_callback<op::getLowestFares>(get_lowest_fares);
}

}  // namespace chepiao::api::v1
