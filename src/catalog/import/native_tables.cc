#include "catalog/import/native_tables.h"

#include <algorithm>
#include <ranges>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/cell_text.h"
#include "catalog/import/native_days.h"
#include "catalog/import/native_feed_details.h"
#include "catalog/import/native_values.h"
#include "catalog/import/run_defect.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/service_mode.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

auto service_cells(run_draft const& d) {
  return std::tie(d.number, d.more_numbers, d.kind, d.formation, d.days.name, d.route, d.other_keys,
                  d.number_assumed, d.formation_assumed, d.mode);
}

auto stop_cells(call const& c) {
  return std::tie(c.at, c.arrives_s, c.departs_s, c.distance_m, c.boards, c.alights);
}

cell_value<std::int64_t> stop_sequence(std::string_view text) {
  auto const number = parse_whole(text);
  return number && *number < 0 ? std::unexpected{"is negative"} : number;
}

cell_value<std::int32_t> stop_time(std::string_view text) {
  return is_placeholder(text) ? kNoTime : parse_day_time(text);
}

cell_value<bool> stop_door(std::string_view text) {
  return text.empty() ? true : parse_flag(text);
}

}  // namespace

native_tables::native_tables(table_folder const& folder,
                             timetable const* previous,
                             formation_catalog const& formations,
                             import_report& report)
    : folder_{folder}, formations_{formations}, report_{report} {
  if (previous != nullptr) {
    for (auto const& s : previous->services) {
      keys_in_use_.insert(s.key);
    }
  }
}

// The optional columns. Returns the reason and the cause if one of them cannot be used.
std::optional<std::pair<std::string, std::string>> native_tables::read_options(
    table_file const& row, read_service& made) const {
  auto problem = std::optional<std::pair<std::string, std::string>>{};
  auto const flag = [&](std::string_view column) -> std::optional<bool> {
    if (row[column].empty()) {
      return std::nullopt;
    }
    auto const value = parse_flag(row[column]);
    if (!value) {
      problem = {"bad_flag", value_problem(column, row[column], value.error())};
    }
    return value.value_or(false);
  };
  made.draft.number_assumed = flag("number_assumed").value_or(false);
  made.draft.formation_assumed = flag("formation_assumed").value_or(false);
  made.km_usable = flag("km_usable");
  made.draft.route = row["route_id"];
  made.draft.other_keys = list_items(row["other_keys"]);
  made.draft.stop_numbers = stop_numbers_in(row["stop_numbers"]);
  made.draft.direction = flag("direction");
  made.draft.headsign = row["headsign"];
  made.draft.is_extra = flag("extra").value_or(false);
  if (auto const mode = plain_code(row["mode"]); !is_placeholder(mode)) {
    made.draft.mode = parse_transport_mode(mode);
    if (!made.draft.mode) {
      problem = {"bad_mode", value_problem("mode", mode, "is not rail, bus or ferry")};
    } else if (made.draft.mode == transport_mode::bus && !formations_.has_own_rules()) {
      made.draft.rule_kind = "bus";
    }
  }
  made.zone = plain_code(row["time_zone"]);
  if (!made.zone.empty() && !timetable_builder::zone_known(made.zone)) {
    problem = {"unknown_zone", value_problem("time_zone", made.zone,
                                             "is not an IANA time zone like Asia/Shanghai")};
  }
  return problem;
}

// The row's own days, or else those of the calendar that it names.
std::expected<calendar, std::string> native_tables::days_in(table_file const& row) {
  auto const named = calendars_.find(row["calendar"]);
  auto const text = row["days"].empty() && named != calendars_.end()
                        ? std::string_view{named->second}
                        : row["days"];
  auto days = parse_days(text);
  // Dates that are written out are bounded by the size of the file; those of ranges are not.
  constexpr auto kExpandedDaysMax = std::size_t{2'000'000};
  auto const listed = days ? days->added.size() + days->removed.size() : 0;
  if (listed > row["days"].size()) {
    if (expanded_days_ + listed > kExpandedDaysMax) {
      return std::unexpected{
          "the file's ranges add or leave out more than 2,000,000 days; write daily "
          "FROM..UNTIL instead of +FROM..UNTIL"};
    }
    expanded_days_ += listed;
  }
  return days;
}

void native_tables::read_calendars(timetable_builder& builder) {
  auto const table = folder_.open_optional("calendars.csv", {.required = {"name", "days"}});
  if (!table) {
    return;
  }
  for (auto row = table->next(); row != table_row::end; row = table->next()) {
    auto const name = std::string{(*table)["name"]};
    if (row == table_row::malformed) {
      table->reject("malformed_row", table->rows().problem());
    } else if (name.empty()) {
      table->reject("field_missing", "name is empty");
    } else if (calendars_.contains(name)) {
      table->reject("duplicate_key", value_problem("name", name, "is in an earlier row"));
    } else if (auto days = days_in(*table); !days) {
      table->reject("bad_days", days.error());
    } else {
      calendars_.emplace(name, (*table)["days"]);
      days->name = name;
      builder.add_calendar(*std::move(days));
    }
  }
}

void native_tables::add_service(table_file const& row) {
  auto const key = plain_code(row["key"]);
  auto const reject = [&](std::string reason, std::string const& cause) {
    row.reject(std::move(reason), key.empty() ? cause : fmt::format("{}: {}", key, cause));
    rejected_keys_.emplace(key, row.rows().line());
  };
  auto const numbers =
      row["numbers"].empty() ? list_items(row["exact_numbers"]) : split_list(row["numbers"], "/");
  if (key.empty() || numbers.empty()) {
    return reject("field_missing", key.empty() ? "key is empty" : "numbers is empty");
  }
  if (!row["calendar"].empty() && !calendars_.contains(row["calendar"])) {
    return reject("unknown_calendar",
                  value_problem("calendar", row["calendar"], "is no usable name of calendars.csv"));
  }
  auto days = days_in(row);
  if (!days) {
    return reject("bad_days", days.error());
  }
  days->name = row["calendar"];
  auto made = read_service{};
  made.line = row.rows().line();
  made.days = row["days"];
  if (auto const problem = read_options(row, made)) {
    return reject(problem->first, problem->second);
  }
  // Sold seats follow the key, so one that is already in use keeps its spelling.
  made.draft.key = keys_in_use_.contains(row["key"]) ? row["key"] : key;
  // The kind of a service with a route is that route's name, and no code.
  made.draft.kind = made.draft.route.empty() ? plain_code(row["kind"]) : std::string{row["kind"]};
  auto const formation = row["formation"];
  made.draft.formation = formations_.has(formation) ? formation : plain_code(formation);
  made.draft.days = *std::move(days);
  made.draft.number = numbers.front();
  made.draft.more_numbers.assign(numbers.begin() + 1, numbers.end());
  auto const [at, is_new] = by_key_.emplace(key, services_.size());
  if (is_new) {
    services_.push_back(std::move(made));
    return;
  }
  auto const& first = services_[at->second];
  auto const detail = fmt::format("{} is already in line {}", key, first.line);
  if (first.days == made.days && first.zone == made.zone &&
      service_cells(first.draft) == service_cells(made.draft)) {
    row.ignore("duplicate_row", detail);
  } else {
    row.reject("duplicate_key", detail);
  }
}

void native_tables::read_services() {
  auto const table =
      folder_.open("services.csv",
                   {.required = {"key", "numbers", "kind", "days"},
                    .optional = {"formation", "calendar", "time_zone", "route_id", "exact_numbers",
                                 "other_keys", "number_assumed", "formation_assumed", "km_usable",
                                 "stop_numbers", "direction", "headsign", "extra", "mode"}});
  services_file_ = table->rows().name();
  for (auto row = table->next(); row != table_row::end; row = table->next()) {
    if (row == table_row::malformed) {
      table->reject("malformed_row", table->rows().problem());
      rejected_keys_.emplace(plain_code((*table)["key"]), table->rows().line());
    } else {
      add_service(*table);
    }
  }
}

// Nothing when the row is rejected.
std::optional<native_tables::read_stop> native_tables::stop_from(
    table_file const& row, native_stations const& stations) const {
  auto rejected = false;
  auto const reject = [&](char const* reason, std::string const& cause) {
    if (!std::exchange(rejected, true)) {
      row.reject(reason, fmt::format("{} at {}: {}", row["key"], row["station"], cause));
    }
  };
  auto const cell = [&](std::string_view column, char const* reason, auto const& parse) {
    auto const value = parse(row[column]);
    if (!value) {
      reject(reason, value_problem(column, row[column], value.error()));
    }
    return value.value_or(0);
  };
  auto out = read_stop{};
  out.line = row.rows().line();
  out.sequence = cell("sequence", "bad_sequence", stop_sequence);
  if (auto const at = stations.find(row["station"])) {
    out.what.at = *at;
  } else {
    auto const known = worth_suggesting(report_) ? stations.all() : std::span<station const>{};
    reject("unknown_station", unknown_station_text(known, row["station"]));
  }
  out.what.arrives_s = cell("arrive", "bad_time", stop_time);
  out.what.departs_s = cell("depart", "bad_time", stop_time);
  out.what.boards = cell("boards", "bad_door", stop_door);
  out.what.alights = cell("alights", "bad_door", stop_door);
  out.what.distance_m = cell("km", "bad_distance", [&](std::string_view text) {
    return is_placeholder(text) ? kNoDistance : parse_kilometres(text, row.rows().commas());
  });
  return rejected ? std::nullopt : std::optional{out};
}

void native_tables::reject_orphan(table_file const& row, table_row kind, std::string const& key) {
  auto const rejected = key.empty() ? rejected_keys_.end() : rejected_keys_.find(key);
  auto const sequence = stop_sequence(row["sequence"]);
  // A row of totals or a footnote is no stop.
  auto const may_be_stop = kind == table_row::malformed || !row["station"].empty() ||
                           parse_time(row["arrive"]) || parse_time(row["depart"]);
  if (rejected == rejected_keys_.end() && may_be_stop) {
    strays_.add_stray(key, sequence ? std::optional{*sequence} : std::nullopt, row.rows().line());
  }
  if (kind == table_row::malformed) {
    row.reject("malformed_row", row.rows().problem());
  } else if (key.empty()) {
    row.reject("orphan_stop", "key is empty; write it in every row");
  } else if (rejected != rejected_keys_.end()) {
    row.reject("orphan_stop",
               fmt::format("{} was rejected at {}:{}", key, services_file_, rejected->second));
  } else {
    auto const hint = worth_suggesting(report_) ? did_you_mean(key, std::views::keys(by_key_)) : "";
    row.reject("orphan_stop", fmt::format("{} has no key {}{}", services_file_, key, hint));
  }
}

void native_tables::add_stop(table_file const& row,
                             table_row kind,
                             native_stations const& stations) {
  auto const key = plain_code(row["key"]);
  auto const owner = by_key_.find(key);
  if (owner == by_key_.end()) {
    return reject_orphan(row, kind, key);
  }
  auto& of = services_[owner->second];
  if (kind == table_row::malformed) {
    row.reject("malformed_row", fmt::format("{}: {}", key, row.rows().problem()));
  } else if (auto const stop = stop_from(row, stations)) {
    strays_.add_known(owner->second, stop->sequence);
    of.stops.push_back(*stop);
    return;
  }
  of.lost_line = of.lost_line == 0 ? row.rows().line() : of.lost_line;
}

void native_tables::read_stops(native_stations const& stations) {
  auto const table =
      folder_.open("stops.csv", {.required = {"key", "sequence", "station", "arrive", "depart"},
                                 .optional = {"km", "boards", "alights"}});
  stops_file_ = table->rows().name();
  for (auto row = table->next(); row != table_row::end; row = table->next()) {
    add_stop(*table, row, stations);
  }
  for (auto const& [service, line] : strays_.losses()) {
    auto& lost_line = services_[service].lost_line;
    lost_line = lost_line == 0 ? line : lost_line;
  }
}

void native_tables::reject_whole(read_service const& of,
                                 std::string const& reason,
                                 std::string const& cause) {
  auto const detail = fmt::format("{}: {}", of.draft.key, cause);
  report_.reject({services_file_, of.line, reason, detail});
  for (auto const& stop : of.stops) {
    report_.reject({stops_file_, stop.line, reason, detail});
  }
}

// Sorts the stops and drops exact copies. False when the service is rejected.
bool native_tables::order_stops(read_service& of) {
  std::ranges::stable_sort(of.stops, {}, &read_stop::sequence);
  auto distinct = std::vector<read_stop>{};
  for (auto const& stop : of.stops) {
    if (!distinct.empty() && distinct.back().sequence == stop.sequence &&
        stop_cells(distinct.back().what) == stop_cells(stop.what)) {
      report_.ignore({stops_file_, stop.line, "duplicate_row",
                      fmt::format("the same as line {}", distinct.back().line)});
    } else {
      distinct.push_back(stop);
    }
  }
  of.stops = std::move(distinct);
  auto const twice = std::ranges::adjacent_find(of.stops, {}, &read_stop::sequence);
  if (twice != of.stops.end()) {
    reject_whole(of, "duplicate_sequence",
                 fmt::format("lines {} and {} of {} both have the sequence {}", twice->line,
                             std::next(twice)->line, stops_file_, twice->sequence));
  }
  return twice == of.stops.end();
}

void native_tables::add_run(read_service& of, timetable_builder& builder) {
  if (of.lost_line != 0) {
    return reject_whole(of, "incomplete_service",
                        fmt::format("its stop at {}:{} cannot be used", stops_file_, of.lost_line));
  }
  if (!order_stops(of)) {
    return;
  }
  auto& draft = of.draft;
  auto lines = std::vector<std::uint64_t>{};
  for (auto const& stop : of.stops) {
    draft.calls.push_back(stop.what);
    lines.push_back(stop.line);
  }
  draft.distance_usable = of.km_usable.value_or(distances_usable(draft.calls));
  auto const has_distance = [](call const& c) { return c.distance_m != kNoDistance; };
  auto const defect = builder.add_run(draft);
  if (defect == "unknown_formation") {
    reject_whole(of, std::string{*defect},
                 fmt::format("no formation is called {}{}", draft.formation,
                             did_you_mean(draft.formation, formations_.names())));
  } else if (defect) {
    reject_whole(of, std::string{*defect},
                 run_defect_text(*defect, draft.calls, stops_file_, lines));
  } else if (!of.km_usable && !draft.distance_usable &&
             std::ranges::any_of(draft.calls, has_distance)) {
    report_.repair({services_file_, of.line, "distance_unusable",
                    draft.key + ": km is missing at a stop or falls along the run"});
  }
}

void native_tables::add_runs(timetable_builder& builder, std::string const& network_zone) {
  for (auto& of : services_) {
    of.draft.zone = builder.zone(of.zone.empty() ? network_zone : of.zone);
    add_run(of, builder);
  }
}

}  // namespace chepiao
