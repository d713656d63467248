#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "catalog/fare/base_fare.h"
#include "catalog/fare/fare_periods.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/station_places.h"
#include "contract/draft_editors.h"
#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/refusals.h"
#include "server/console/endpoints.h"
#include "server/console/pricing/priced_service.h"
#include "server/endpoint/endpoint_table.h"

// The fare matrix: the prices between the stations of a service, in one class.

namespace chepiao::api::console {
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

draft_result<place_class_id> matrix_class(timetable const& schedule,
                                          service const& run,
                                          field_reader const& query) {
  auto const& classes = schedule.formation_of(run).classes;
  if (!query.has("class") && !classes.empty()) {
    auto const seats = [](class_seats const& each) { return each.seats.size(); };
    return std::ranges::max_element(classes, {}, seats)->place_class;
  }
  auto const id = class_for_code(schedule, TRY(query.text("class")));
  if (!id || schedule.seats_of(run, *id) == nullptr) {
    return query.fail("class", "must be a class of this service", "应为该班次设有的席别");
  }
  return *id;
}

// For each stop, the codes of the stations of its place where services call on their way back.
std::map<stop_index, std::set<std::string>> return_codes(matrix_line const& line) {
  auto const& places = places_of(line.schedule);
  auto stops = std::map<station_id, stop_index>{};
  for (auto const stop : line.stops) {
    stops.emplace(places.head_of(line.run.calls[position(stop)].at), stop);
  }
  auto out = std::map<stop_index, std::set<std::string>>{};
  for (auto const& run : line.schedule.services) {
    auto last = std::optional<std::pair<stop_index, station_id>>{};
    for (auto const& each : run.calls) {
      auto const stop = stops.find(places.head_of(each.at));
      if (stop == stops.end()) continue;
      if (last && stop->second < last->first) {
        out[last->first].insert(line.schedule.find(last->second)->code);
        out[stop->second].insert(line.schedule.find(each.at)->code);
      }
      last = {stop->second, each.at};
    }
  }
  for (auto const stop : line.stops) {
    out.try_emplace(stop, std::set{line.station_at(stop).code});
  }
  return out;
}

// Both directions, so that an editor can set the return fares too.
boost::json::array pair_fares_json(draft_view const& view,
                                   std::span<contract::FareMatrixStationsItem const> stations,
                                   std::string const& class_code,
                                   std::string const& kind) {
  auto codes = std::vector<std::string>{};
  for (auto const& each : stations) {
    codes.push_back(each.code);
    std::ranges::copy_if(
        each.return_codes, std::back_inserter(codes), [&](std::string const& code) {
          return std::ranges::count(stations, code, &contract::FareMatrixStationsItem::code) == 0;
        });
  }
  auto const& fares = collection_named("fares");
  auto out = boost::json::array{};
  for (auto const& from : codes) {
    for (auto const& to : codes) {
      if (auto const key = entity_key{from, to, class_code, kind}; view.find(fares, key)) {
        out.emplace_back(view.show(fares, key).value());
      }
    }
  }
  return out;
}

auto base_prices_json(tariff const& prices, matrix_line const& line, instant now) {
  auto const today = line.schedule.today(now);
  auto const day = latest_prices_from(prices, today).value_or(today);  // those that one edits
  auto out = std::vector<contract::FareMatrixPricesItem>{};
  for (auto from = line.stops.begin(); from != line.stops.end(); ++from) {
    for (auto to = from + 1; to != line.stops.end(); ++to) {
      auto trace = fare_trace{};
      auto const base = base_fare(prices, {.schedule = line.schedule,
                                           .run = line.run,
                                           .from = *from,
                                           .to = *to,
                                           .place_class = line.place_class,
                                           .berth = {},
                                           .day = day,
                                           .trace = &trace});
      if (base) {
        out.push_back(
            {.from = line.station_at(*from).code,
             .to = line.station_at(*to).code,
             .amount = count(base->total()),
             .source = fare_source_name(trace),
             .kind = contract::unless_empty(trace.pair != nullptr ? trace.pair->kind : "")});
      }
    }
  }
  return out;
}

draft_result<contract::FareMatrix> get_fare_matrix(request_context const& c) {
  auto const parameters = TRY(read_input<boost::json::object>(c, contract::reader::source::query));
  auto const query = field_reader{parameters};
  auto const built = TRY(c.drafts.build(c.path()));
  auto const view = TRY(c.drafts.view_of(*built.source));
  auto const& schedule = *built.content.schedule;
  auto const key = TRY(view.key_of(collection_named("services"), c.path(1)));
  auto const* const run = service_to_price(schedule, key.front());
  if (run == nullptr) return refuse(refusal_code::unknown_entity);
  auto const class_id = TRY(matrix_class(schedule, *run, query));
  auto const kind = TRY(query.text("kind"));
  auto line = matrix_line{schedule, *run, class_id, first_calls(*run)};
  auto const returns = return_codes(line);
  auto const stations = contract::list_of(line.stops, [&](stop_index stop) {
    auto const& at = line.station_at(stop);
    auto const& back = returns.at(stop);
    return contract::FareMatrixStationsItem{
        at.code, at.name, contract::unless_empty(at.name_en), {back.begin(), back.end()}};
  });
  line.stops.resize(std::min(line.stops.size(), kMatrixStationsMax));
  auto const code_of = [&](class_seats const& each) {
    return schedule.place_classes[position(each.place_class)].code;
  };
  return contract::FareMatrix{
      .service = run->key,
      .service_kind = contract::unless_empty(run->kind),
      .class_ = line.class_code(),
      .classes = contract::list_of(schedule.formation_of(*run).classes, code_of),
      .stations = stations,
      .priced_stations = line.stops.size(),
      .fares = pair_fares_json(view, std::span{stations}.first(line.stops.size()),
                               line.class_code(), kind),
      .prices = base_prices_json(*built.content.prices, line, c.time.now())};
}

}  // namespace

void add_fare_matrix_endpoints(endpoint_table& table) {
  table.add<op::getFareMatrix>(get_fare_matrix);
}

}  // namespace chepiao::api::console
