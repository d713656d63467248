#include "server/console/pricing/fare_matrix.h"

#include <algorithm>
#include <utility>
#include <vector>

#include <boost/json.hpp>

#include "catalog/fare/base_fare.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/refusals.h"
#include "server/console/pricing/priced_service.h"

namespace chepiao::api::admin {
namespace {

constexpr auto kMatrixStationsMax = std::size_t{60};

struct matrix_line {
  timetable const& schedule;
  service const& run;
  place_class_id place_class{};
  std::vector<stop_index> stops{};  // the first call at each station

  station const& station_at(stop_index stop) const {
    return schedule.stations[position(run.calls[position(stop)].at)];
  }
  std::string const& class_code() const {
    return schedule.place_classes[position(place_class)].code;
  }
};

std::vector<stop_index> first_calls(service const& run) {
  auto out = std::vector<stop_index>{};
  for (auto each = run.calls.begin(); each != run.calls.end(); ++each) {
    if (std::ranges::find(run.calls, each->at, &call::at) == each) {
      out.push_back(static_cast<stop_index>(each - run.calls.begin()));
    }
  }
  return out;
}

place_class_id matrix_class(timetable const& schedule,
                            service const& run,
                            field_reader const& query) {
  auto const& classes = schedule.formation_of(run).classes;
  if (!query.has("class") && !classes.empty()) {
    auto const seats = [](class_seats const& each) { return each.seats.size(); };
    return std::ranges::max_element(classes, {}, seats)->place_class;
  }
  auto const id = class_for_code(schedule, query.text("class"));
  if (!id || schedule.seats_of(run, *id) == nullptr) {
    query.fail("class", "must be a class of this service", "应为该车次设有的席别");
  }
  return *id;
}

// Both directions, so that an editor can set the return fares too.
boost::json::array pair_fares_json(draft_view const& view,
                                   matrix_line const& line,
                                   std::string const& kind) {
  auto const& fares = collection_named("fares");
  auto out = boost::json::array{};
  for (auto const from : line.stops) {
    for (auto const to : line.stops) {
      auto const key =
          entity_key{line.station_at(from).code, line.station_at(to).code, line.class_code(), kind};
      if (view.find(fares, key)) {
        out.emplace_back(view.show(fares, key));
      }
    }
  }
  return out;
}

boost::json::array base_prices_json(tariff const& prices, matrix_line const& line, instant now) {
  auto out = boost::json::array{};
  for (auto from = line.stops.begin(); from != line.stops.end(); ++from) {
    for (auto to = from + 1; to != line.stops.end(); ++to) {
      auto trace = fare_trace{};
      auto const base = base_fare(prices, {.schedule = line.schedule,
                                           .run = line.run,
                                           .from = *from,
                                           .to = *to,
                                           .place_class = line.place_class,
                                           .berth = {},
                                           .day = line.schedule.today(now),
                                           .trace = &trace});
      if (base) {
        out.emplace_back(boost::json::object{
            {"from", line.station_at(*from).code},
            {"to", line.station_at(*to).code},
            {"amount", count(base->total())},
            {"source", fare_source_name(trace)},
            {"kind", text_or_null(trace.pair != nullptr ? trace.pair->kind : "")}});
      }
    }
  }
  return out;
}

}  // namespace

boost::json::object fare_matrix_json(draft_view const& view,
                                     catalog_bundle const& built,
                                     std::string_view service_key,
                                     field_reader const& query,
                                     instant now) {
  auto const& schedule = *built.schedule;
  auto const* const run =
      service_to_price(schedule, view.key_of(collection_named("services"), service_key).front());
  if (run == nullptr) {
    throw draft_error{refusal_code::unknown_entity};
  }
  auto line = matrix_line{schedule, *run, matrix_class(schedule, *run, query), first_calls(*run)};

  auto stations = boost::json::array{};
  for (auto const stop : line.stops) {
    auto const& at = line.station_at(stop);
    stations.emplace_back(boost::json::object{
        {"code", at.code}, {"name", at.name}, {"name_en", text_or_null(at.name_en)}});
  }
  line.stops.resize(std::min(line.stops.size(), kMatrixStationsMax));
  auto classes = boost::json::array{};
  for (auto const& each : schedule.formation_of(*run).classes) {
    classes.emplace_back(schedule.place_classes[position(each.place_class)].code);
  }
  return {{"service", run->key},
          {"service_kind", text_or_null(run->kind)},
          {"class", line.class_code()},
          {"classes", std::move(classes)},
          {"stations", std::move(stations)},
          {"priced_stations", line.stops.size()},
          {"fares", pair_fares_json(view, line, query.text("kind"))},
          {"prices", base_prices_json(*built.prices, line, now)}};
}

}  // namespace chepiao::api::admin
