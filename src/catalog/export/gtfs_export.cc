#include "catalog/export/gtfs_export.h"

#include <algorithm>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "catalog/export/csv_table.h"
#include "catalog/export/gtfs_export_parts.h"
#include "catalog/export/gtfs_export_trips.h"
#include "catalog/fare/fare_periods.h"
#include "catalog/feed/cell_text.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/service_mode.h"
#include "platform/text/ascii.h"
#include "platform/text/encoding.h"

namespace chepiao {
namespace {

constexpr auto kRouteShortNameMax = std::size_t{12};

// GTFS allows no line ends or tabs in a field.
std::string gtfs_name(std::string_view text) {
  return guarded_cell(blank_controls(std::string{text}));
}

std::string gtfs_service_id(std::uint32_t calendar) {
  return fmt::format("days{}", calendar + 1);
}

// The timetable does not record the language of its names. "und" is BCP 47 for undetermined.
std::string_view language_of(timetable const& schedule) {
  auto const share = [&](auto const& fits) {
    return 2 * std::ranges::count_if(schedule.stations, fits) > std::ssize(schedule.stations);
  };
  if (share([](station const& s) { return s.name == s.name_en; })) {
    return "en";
  }
  auto const is_not_ascii = [](station const& s) { return !is_ascii_text(s.name); };
  return schedule.money.text() == "CNY" && share(is_not_ascii) ? "zh" : "und";
}

void export_publisher(timetable const& schedule,
                      exported_trips const& exported,
                      gtfs_export_options const& options,
                      export_files& files) {
  auto const url_or = [](std::string const& url, std::string const& otherwise) {
    return is_web_address(url) ? gtfs_name(url) : otherwise;
  };
  // GTFS requires an address, also from a server that has been given none.
  auto const agency_url = url_or(schedule.operator_url,
                                 options.site_url.empty() ? "http://localhost/" : options.site_url);
  auto agency =
      csv_table{"agency.txt",
                {"agency_id", "agency_name", "agency_url", "agency_timezone", "agency_fare_url"}};
  auto written = std::set<std::string_view>{};
  for (auto const& trip : exported.trips) {
    auto const* const carrier = carrier_of(schedule, trip.run->id);
    auto const is_named = carrier != nullptr;
    if (auto const id = gtfs_agency_id(schedule, *trip.run); written.insert(id).second) {
      agency.add({id, gtfs_name(is_named ? carrier->name : schedule.name),
                  is_named ? url_or(carrier->url, agency_url) : agency_url, schedule.operator_zone,
                  options.site_url});
    }
  }
  if (written.empty()) {
    agency.add(
        {"1", gtfs_name(schedule.name), agency_url, schedule.operator_zone, options.site_url});
  }
  agency.write_to(files);
  auto info = csv_table{"feed_info.txt",
                        {"feed_publisher_name", "feed_publisher_url", "feed_lang", "feed_version"}};
  info.add({gtfs_name(schedule.name), options.site_url.empty() ? agency_url : options.site_url,
            language_of(schedule), options.version});
  info.write_to(files);
}

void export_gtfs_stops(timetable const& schedule,
                       exported_trips const& exported,
                       bool has_fares,
                       export_files& files) {
  auto served = std::set<station_id>{};
  for (auto const& trip : exported.trips) {
    for (auto const& c : trip.run->calls) {
      served.insert(c.at);
    }
  }
  auto stops = csv_table{"stops.txt",
                         {"stop_id", "stop_name", "stop_lat", "stop_lon"},
                         {"stop_timezone", "zone_id", "stop_desc"}};
  auto names = csv_table{"translations.txt",
                         {"table_name", "field_name", "language", "translation", "record_id"}};
  for (auto const id : served) {
    auto const& s = schedule.stations[position(id)];
    stops.add({s.code, gtfs_name(s.name), s.location ? degrees_cell(s.location->latitude) : "",
               s.location ? degrees_cell(s.location->longitude) : "", s.zone,
               has_fares ? s.code : "", s.directions == s.name ? "" : gtfs_name(s.directions)});
    if (!s.name_en.empty() && s.name_en != s.name) {
      names.add({"stops", "stop_name", "en", gtfs_name(s.name_en), s.code});
    }
  }
  stops.write_to(files);
  names.write_if_filled(files);
}

void export_gtfs_routes(timetable const& schedule,
                        exported_trips const& exported,
                        export_files& files) {
  auto routes = csv_table{
      "routes.txt", {"route_id", "agency_id", "route_short_name", "route_long_name", "route_type"}};
  auto written = std::set<std::string>{};
  for (auto const& trip : exported.trips) {
    auto const& run = *trip.run;
    auto const& id = trip.route_id;
    if (written.insert(id).second) {
      auto const* const known = schedule.route_of(run);
      auto names = known != nullptr ? std::pair{known->short_name, known->long_name}
                                    : std::pair{std::string{}, std::string{}};
      if (names.first.empty() && names.second.empty()) {
        auto const mode = mode_of(schedule, run);
        auto const is_named_by_id = !run.route.empty() || mode == transport_mode::rail;
        auto const name = !run.kind.empty() ? run.kind
                          : is_named_by_id  ? id
                                            : std::string{name_of(mode)};
        (name.size() <= kRouteShortNameMax ? names.first : names.second) = name;
      }
      routes.add({id, gtfs_agency_id(schedule, run), gtfs_name(names.first),
                  gtfs_name(names.second), std::to_string(gtfs_route_type(schedule, run))});
    }
  }
  routes.write_to(files);
}

void export_gtfs_trips(timetable const& schedule,
                       exported_trips const& exported,
                       export_files& files) {
  auto trips = csv_table{"trips.txt",
                         {"route_id", "service_id", "trip_id", "trip_headsign"},
                         {"trip_short_name", "direction_id"}};
  auto times = csv_table{"stop_times.txt",
                         {"trip_id", "arrival_time", "departure_time", "stop_id", "stop_sequence"},
                         {"pickup_type", "drop_off_type"}};
  for (auto const& trip : exported.trips) {
    auto const& run = *trip.run;
    trips.add(
        {trip.route_id, gtfs_service_id(trip.days), trip.id,
         gtfs_name(run.headsign.empty() ? schedule.stations[position(run.calls.back().at)].name
                                        : run.headsign),
         run.number_assumed ? "" : gtfs_name(fmt::format("{}", fmt::join(run.numbers, "/"))),
         !run.direction   ? ""
         : *run.direction ? "1"
                          : "0"});
    auto const time = [&](std::int32_t wanted, std::int32_t other) {
      return clock_cell((wanted != kNoTime ? wanted : other) + trip.shift_s);
    };
    auto sequence = 0;
    for (auto const& c : run.calls) {
      times.add({trip.id, time(c.arrives_s, c.departs_s), time(c.departs_s, c.arrives_s),
                 schedule.stations[position(c.at)].code, std::to_string(++sequence),
                 c.boards ? "" : "1", c.alights ? "" : "1"});
    }
  }
  trips.write_to(files);
  times.write_to(files);
}

void export_gtfs_calendars(exported_trips const& exported, export_files& files) {
  auto weeks = csv_table{"calendar.txt",
                         {"service_id", "monday", "tuesday", "wednesday", "thursday", "friday",
                          "saturday", "sunday", "start_date", "end_date"}};
  auto dates = csv_table{"calendar_dates.txt", {"service_id", "date", "exception_type"}};
  for (auto i = std::uint32_t{0}; i < exported.calendars.size(); ++i) {
    auto const& days = exported.calendars[i];
    auto const id = gtfs_service_id(i);
    auto const on = [&](int day) { return ((days.weekdays >> day) & 1) != 0 ? "1" : "0"; };
    if (days.weekdays != 0) {
      weeks.add({id, on(0), on(1), on(2), on(3), on(4), on(5), on(6), to_compact_text(days.from),
                 to_compact_text(days.until)});
    }
    for (auto const day : days.added) {
      dates.add({id, to_compact_text(day), "1"});
    }
    for (auto const day : days.removed) {
      dates.add({id, to_compact_text(day), "2"});
    }
  }
  weeks.write_to(files);
  dates.write_if_filled(files);
}

}  // namespace

export_files export_gtfs(catalog_bundle const& bundle, gtfs_export_options const& options) {
  auto const& schedule = *bundle.schedule;
  auto const exported = gtfs_trips_of(schedule, options.today);
  auto files = export_files{};
  export_publisher(schedule, exported, options, files);
  // Fares v1 have no dates.
  auto const has_fares = !latest_prices_from(*bundle.prices, options.today) &&
                         export_gtfs_fares(bundle, exported, files);
  export_gtfs_stops(schedule, exported, has_fares, files);
  export_gtfs_routes(schedule, exported, files);
  export_gtfs_trips(schedule, exported, files);
  export_gtfs_calendars(exported, files);
  export_gtfs_transfers(bundle, exported, files);
  return files;
}

}  // namespace chepiao
