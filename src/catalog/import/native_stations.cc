#include "catalog/import/native_stations.h"

#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "catalog/import/native_feed_details.h"
#include "catalog/import/native_values.h"
#include "catalog/timetable/known_names.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

auto station_cells(station const& s) {
  return std::tie(s.name, s.name_en, s.pinyin, s.initials, s.city, s.zone, s.location,
                  s.other_names, s.stop_ids, s.code_assumed, s.address, s.directions);
}

}  // namespace

native_stations::native_stations(table_folder const& folder,
                                 timetable const* previous,
                                 station_map const& decisions,
                                 timetable_builder& builder,
                                 import_report& report) {
  auto const table = folder.open(
      "stations.csv",
      {.required = {"code", "name"},
       .optional = {"name_en", "pinyin", "initials", "city", "zone", "lat", "lon", "other_names",
                    "stop_ids", "code_assumed", "platform_codes", "address", "directions"}});
  for (auto row = table->next(); row != table_row::end; row = table->next()) {
    if (row == table_row::malformed) {
      table->reject("malformed_row", table->rows().problem());
    } else {
      add(*table, previous);
    }
  }
  auto unmatched = std::vector<unmatched_station>{};
  for (auto const& each : stations_) {
    unmatched.push_back({.place = each});
  }
  ids_ = builder.add_stations(std::move(unmatched), station_codes::of_source, decisions, report);
}

void native_stations::add(table_file const& row, timetable const* previous) {
  auto code = plain_code(row["code"]);
  auto made = station{};
  // Orders refer to the code, so one that is already in use keeps its spelling.
  auto const in_use = previous != nullptr && previous->station_by_code(row["code"]);
  made.code = in_use ? row["code"] : code;
  made.name = row["name"];
  made.name_en = row["name_en"];
  made.pinyin = plain_code(row["pinyin"]);
  made.initials = plain_code(row["initials"]);
  made.city = row["city"];
  made.address = utf8_prefix(row["address"], kStationTextBytesMax);
  made.directions = utf8_prefix(row["directions"], kStationTextBytesMax);
  made.zone = plain_code(row["zone"]);
  made.other_names = list_items(row["other_names"]);
  made.stop_ids = list_items(row["stop_ids"]);
  made.platform_codes = named_items(row["platform_codes"]);
  auto const location = parse_location(row["lat"], row["lon"]);
  made.location = location.value_or(std::nullopt);
  auto const code_assumed = row["code_assumed"].empty() ? false : parse_flag(row["code_assumed"]);
  made.code_assumed = code_assumed.value_or(false);
  if (code.empty() || made.name.empty()) {
    row.reject("field_missing", fmt::format("{}{}: the {} is empty", code, made.name,
                                            code.empty() ? "code" : "name"));
  } else if (auto const first = by_code_.find(code); first != by_code_.end()) {
    auto const detail = fmt::format("{} is already in line {}", code, first->second.line);
    if (station_cells(made) == station_cells(stations_[first->second.index])) {
      row.ignore("duplicate_row", detail);
    } else {
      row.reject("duplicate_station", detail);
    }
  } else if (!made.zone.empty() && !timetable_builder::zone_known(made.zone)) {
    row.reject("unknown_zone",
               value_problem("zone", made.zone, "is not an IANA time zone like Asia/Shanghai"));
  } else if (!code_assumed) {
    row.reject("bad_flag",
               value_problem("code_assumed", row["code_assumed"], code_assumed.error()));
  } else {
    if (!location) {
      row.repair("bad_position", location.error());
    }
    by_code_.emplace(std::move(code), entry{stations_.size(), row.rows().line()});
    stations_.push_back(std::move(made));
  }
}

std::optional<station_id> native_stations::find(std::string_view code) const {
  auto const found = by_code_.find(plain_code(code));
  return found == by_code_.end() ? std::nullopt : std::optional{ids_[found->second.index]};
}

}  // namespace chepiao
