#include "catalog/export/native_export.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "catalog/bundle/presets.h"
#include "catalog/bundle/side_files.h"
#include "catalog/export/csv_table.h"
#include "catalog/export/native_fares_export.h"
#include "catalog/export/native_transfers_export.h"
#include "catalog/fare/builtin_rules.toml.h"
#include "catalog/feed/cell_text.h"
#include "catalog/feed/cell_values.h"
#include "catalog/feed/toml_text.h"
#include "catalog/import/native_days.h"
#include "catalog/import/native_feed_details.h"
#include "catalog/timetable/builder.h"
#include "catalog/timetable/formations_text.h"
#include "catalog/timetable/lines.h"
#include "catalog/timetable/position.h"
#include "platform/text/amount_text.h"
#include "platform/text/encoding.h"
#include "platform/text/text_fold.h"

namespace chepiao {
namespace {

std::string network_text(timetable const& schedule) {
  auto out = fmt::format("name = {}\ncurrency = {}\nzone = {}\n", toml_string(schedule.name),
                         toml_string(schedule.money.text()), toml_string(schedule.operator_zone));
  if (!schedule.operator_country.empty()) {
    out += fmt::format("country = {}\n", toml_string(schedule.operator_country));
  }
  if (!schedule.operator_url.empty()) {
    out += fmt::format("url = {}\n", toml_string(schedule.operator_url));
  }
  return out;
}

std::string_view flag_cell(bool is_set) {
  return is_set ? "1" : "";
}

void export_stations(timetable const& schedule, export_files& files) {
  auto table =
      csv_table{"stations.csv",
                {"code", "name"},
                {"name_en", "pinyin", "initials", "city", "zone", "lat", "lon", "other_names",
                 "stop_ids", "code_assumed", "platform_codes", "address", "directions"}};
  for (auto const& s : schedule.stations) {
    if (s.is_deleted) {
      continue;
    }
    table.add({guarded_cell(s.code), guarded_cell(s.name), guarded_cell(s.name_en),
               s.pinyin == folded(s.name) ? "" : guarded_cell(s.pinyin),
               s.initials == initials_of(s.pinyin) ? "" : guarded_cell(s.initials),
               guarded_cell(s.city), s.zone, s.location ? degrees_cell(s.location->latitude) : "",
               s.location ? degrees_cell(s.location->longitude) : "",
               guarded_cell(list_cell(s.other_names)), guarded_cell(list_cell(s.stop_ids)),
               flag_cell(s.code_assumed), guarded_cell(named_items_cell(s.platform_codes)),
               guarded_cell(s.address), guarded_cell(s.directions)});
  }
  table.write_to(files);
}

// Empty where the importer finds the same by itself, and has nothing to report.
std::string_view km_usable_cell(service const& s) {
  auto const has_distance = [](call const& c) { return c.distance_m != kNoDistance; };
  if (s.distance_usable) {
    return flag_cell(!distances_usable(s.calls));
  }
  return std::ranges::any_of(s.calls, has_distance) ? "0" : "";
}

void export_services(catalog_bundle const& bundle, export_files& files) {
  auto const& schedule = *bundle.schedule;
  auto table = csv_table{
      "services.csv",
      {"key", "numbers", "kind", "formation", "days"},
      {"calendar", "time_zone", "route_id", "exact_numbers", "other_keys", "number_assumed",
       "formation_assumed", "km_usable", "stop_numbers", "direction", "headsign", "extra", "mode"}};
  auto days = std::vector<std::string>{};
  auto calendars = csv_table{"calendars.csv", {"name", "days"}};
  auto names = std::set<std::string_view>{""};
  for (auto const& each : schedule.calendars) {
    days.push_back(guarded_cell(days_text(each)));
    // The first calendar with a name defines it.
    if (names.insert(each.name).second) {
      calendars.add({guarded_cell(each.name), days.back()});
    }
  }
  calendars.write_if_filled(files);
  // Release 0.1.0 stored no route ids, and its fare networks list kinds.
  auto const kind_is_route = !bundle.prices->areas.networks.empty();
  for (auto const& s : schedule.services) {
    if (s.calls.empty()) {
      continue;
    }
    auto const numbers = fmt::format("{}", fmt::join(s.numbers, "/"));
    auto const is_plain = split_list(numbers, "/") == s.numbers;
    auto const& zone = schedule.zones[s.zone];
    auto const& coaches = schedule.formation_of(s);
    table.add(
        {guarded_cell(s.key), is_plain ? guarded_cell(numbers) : "", guarded_cell(s.kind),
         guarded_cell(coaches.name), days[s.days], guarded_cell(schedule.calendars[s.days].name),
         zone == schedule.operator_zone ? "" : zone,
         guarded_cell(s.route.empty() && kind_is_route ? s.kind : s.route),
         is_plain ? "" : guarded_cell(list_cell(s.numbers)), guarded_cell(list_cell(s.other_keys)),
         flag_cell(s.number_assumed), flag_cell(coaches.assumed), km_usable_cell(s),
         guarded_cell(stop_numbers_cell(s.stop_numbers)),
         !s.direction   ? ""
         : *s.direction ? "1"
                        : "0",
         guarded_cell(s.headsign), flag_cell(s.is_extra),
         std::string{s.mode ? name_of(*s.mode) : ""}});
  }
  table.write_to(files);
}

void export_routes(timetable const& schedule, export_files& files) {
  auto table = csv_table{"routes.csv",
                         {"route_id", "type"},
                         {"short_name", "long_name", "agency_id", "agency_name", "agency_url",
                          "line_id", "carrier_id"}};
  for (auto const& [id, r] : schedule.routes) {
    auto const* const known = find_carrier(schedule, r.carrier);
    auto const carrier = known != nullptr ? *known : carrier_info{};
    table.add({guarded_cell(id), std::to_string(r.type), guarded_cell(r.short_name),
               guarded_cell(r.long_name), guarded_cell(r.agency_id), guarded_cell(carrier.name),
               guarded_cell(known != nullptr ? carrier.url : r.agency_url),
               r.line == id ? "" : guarded_cell(r.line),
               r.carrier == r.agency_id ? "" : guarded_cell(r.carrier)});
  }
  table.write_if_filled(files);
}

std::string km_cell(std::int32_t metres) {
  return metres < 0           ? std::string{}
         : metres % 1000 == 0 ? std::to_string(metres / 1000)
                              : decimal_text(metres, 3);
}

void export_stops(timetable const& schedule, export_files& files) {
  auto table = csv_table{
      "stops.csv", {"key", "sequence", "station", "arrive", "depart"}, {"km", "boards", "alights"}};
  auto const time = [](std::int32_t s) { return s == kNoTime ? "" : short_clock_cell(s); };
  for (auto const& s : schedule.services) {
    auto const key = guarded_cell(s.key);
    auto sequence = 0;
    for (auto const& c : s.calls) {
      table.add({key, std::to_string(++sequence),
                 guarded_cell(schedule.stations[position(c.at)].code), time(c.arrives_s),
                 time(c.departs_s), km_cell(c.distance_m), c.boards ? "" : "0",
                 c.alights ? "" : "0"});
    }
  }
  table.write_to(files);
}

// The texts that the last one adds to are written too, unless `extends` still means the same.
void export_rules(rulebook const& rules, export_files& files) {
  auto const& texts = rules.sources;
  auto const extends_built_in = texts.size() == 2 && texts.front() == kBuiltinRules;
  for (auto i = std::size_t{1}; i < texts.size() && !extends_built_in; ++i) {
    files.push_back({base_rules_name(i), texts[i - 1]});
  }
  files.push_back({"rules.toml", texts.back()});
}

}  // namespace

export_files export_native(catalog_bundle const& bundle) {
  auto const& schedule = *bundle.schedule;
  auto files = export_files{{"network.toml", network_text(schedule)}};
  export_stations(schedule, files);
  export_services(bundle, files);
  export_routes(schedule, files);
  export_stops(schedule, files);
  export_native_transfers(schedule, files);
  export_fare_tables(*bundle.prices, schedule, files);
  for (auto& [name, text] : files) {
    // Without the mark, Excel reads a CSV file in the system's code page.
    if (name.ends_with(".csv") && !is_ascii_text(text)) {
      text.insert(0, kUtf8Mark);
    }
  }
  auto const usual_step = read_preset(bundle.preset).rounding_step;
  if (auto text = fare_rules_text(*bundle.prices, schedule, usual_step); !text.empty()) {
    files.push_back({"fares.toml", std::move(text)});
  }
  files.push_back({"formations.toml",
                   bundle.formations.empty() ? formations_text(schedule) : bundle.formations});
  export_rules(*bundle.rules, files);
  // Also the empty ones, since an import keeps the texts in force that it has no file for.
  for (auto const& side : kSideFiles) {
    files.push_back({std::string{side.name}, bundle.*side.text});
  }
  return files;
}

}  // namespace chepiao
