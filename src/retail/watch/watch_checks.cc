#include "retail/watch/watch_checks.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/passenger_types.h"
#include "catalog/fare/type_code.h"
#include "catalog/timetable/local_dates.h"
#include "catalog/timetable/search.h"
#include "retail/watch/refusals.h"
#include "retail/watch/train_wish.h"
#include "retail/watch/watch_options.h"
#include "retail/watch/watch_products.h"
#include "sales/command/product_refusals.h"
#include "sales/command/refusals.h"
#include "sales/inventory/refusals.h"

namespace chepiao {
namespace {

char const* request_field_of(watch_criterion criterion) {
  switch (criterion) {
    case watch_criterion::route:
    case watch_criterion::none:
      return "ways";
    case watch_criterion::date:
      return "dates";
    case watch_criterion::trains:
      return "services";
    case watch_criterion::excluded_trains:
      return "not_services";
    case watch_criterion::window:
      return "leaves_from";
    case watch_criterion::arrival:
      return "arrives_by";
    case watch_criterion::duration:
      return "duration_max_minutes";
    case watch_criterion::classes:
      return "classes";
    case watch_criterion::price:
      return "price_max";
  }
  std::unreachable();
}

bool travels_accompanied(catalog_snapshot const& catalog, passenger_ref const& who) {
  auto const by_settings = who.type == passenger_type::child &&
                           catalog.limits.children == sale_limits::child_rule::accompanied;
  auto const* const own = find_category(catalog.prices(), type_code(who.type, who.category));
  return own != nullptr ? own->needs_companion.value_or(by_settings) : by_settings;
}

}  // namespace

result<void> check_watch_party(watch_wish const& wish, catalog_snapshot const& catalog) {
  auto const& limits = catalog.limits;
  TRY(check_watch_products(wish, catalog.products));
  if (wish.only_tell) {
    return {};
  }
  auto const& party = wish.passengers;
  if (std::cmp_greater(party.size(), limits.passengers_per_order_max)) {
    return refuse(refusal_code::too_many_passengers, "passengers");
  }
  for (auto each = party.begin(); each != party.end(); ++each) {
    if (each->document != document_hash{} &&
        std::ranges::find(party.begin(), each, each->document, &passenger_ref::document) != each) {
      return refuse(refusal_code::duplicate_passenger,
                    fmt::format("passengers[{}].document_number", each - party.begin()));
    }
    if (!each->on_lap &&
        !is_type_offered(catalog.prices(), type_code(each->type, each->category))) {
      return refuse(refusal_code::product_not_offered,
                    fmt::format("passengers[{}].type", each - party.begin()));
    }
  }
  auto const is_dependent = [&](passenger_ref const& who) {
    return travels_accompanied(catalog, who);
  };
  if (!party.empty() && std::ranges::all_of(party, is_dependent)) {
    return refuse(refusal_code::child_alone, "passengers[0].type");
  }
  return {};
}

match_tally tally_trains(timetable const& schedule,
                         availability const& seats,
                         watch_wish const& wish,
                         instant now) {
  auto tally = match_tally{wish.services, wish.not_services};
  auto const trains = train_wish{schedule, wish};
  auto const days = wish.boarding_days();
  for (auto const& route : wish.ways) {
    auto const from = resolve_place(schedule, route.from);
    auto const to = resolve_place(schedule, route.to);
    for (auto const day : days) {
      for (auto const& journey : direct_journeys(schedule, from, to, day)) {
        tally.add_result(trains.first_failed(journey, seats, now));
        tally.add_numbers(schedule.find(journey.departure.service)->numbers);
      }
    }
  }
  for (auto const& trip : wish.trips) {
    for (auto const* const leg : {&trip.first, &trip.then}) {
      if (auto const* const run = schedule.find(leg->departure.service); run != nullptr) {
        tally.add_numbers(run->numbers);
      }
    }
  }
  return tally;
}

refusal no_train_refusal(watch_criterion obstacle) {
  return {refusal_code::not_served, request_field_of(obstacle)};
}

std::optional<refusal_id> timetable_failure(timetable const& schedule,
                                            availability const& seats,
                                            watch_job const& job,
                                            instant now) {
  auto const& wish = job.wish;
  if (std::ranges::max(wish.boarding_days()) < first_search_date(schedule, now)) {
    return std::nullopt;
  }
  auto const is_unknown = [&](watched_way const& route) {
    return resolve_place(schedule, route.from).empty() || resolve_place(schedule, route.to).empty();
  };
  if (std::ranges::any_of(wish.ways, is_unknown)) {
    return refusal_code::watched_station_unknown;
  }
  auto const still_runs = [&](watched_trip const& trip) {
    return way_of(schedule, trip.first) && way_of(schedule, trip.then);
  };
  auto const has_trains =
      std::ranges::any_of(wish.trips, still_runs) ||
      tally_trains(schedule, seats, wish, job.created_at).obstacle() == watch_criterion::none;
  return has_trains ? std::nullopt : std::optional{refusal_code::watched_trains_removed};
}

}  // namespace chepiao
