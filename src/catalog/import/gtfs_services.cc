#include <algorithm>
#include <array>
#include <vector>

#include <fmt/format.h>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/timetable/calendar_math.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kCalendarsMax = 500'000;
constexpr std::uint64_t kDatesMax = 2'000'000;
constexpr auto kWeekdays = std::array<std::string_view, 7>{
    "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"};
constexpr auto kDateAdded = 1;

using weekday_columns = std::array<std::size_t, 7>;

std::optional<service_day> date_in(gtfs_table& table, std::size_t column) {
  auto const day = parse_date(table[column]);
  if (!day) {
    table.reject("bad_date", table.problem(column, day.error()));
    return std::nullopt;
  }
  return *day;
}

std::optional<std::uint8_t> weekdays_in(gtfs_table& table, weekday_columns const& columns) {
  auto weekdays = 0U;
  auto has_gap = false;
  for (auto i = std::size_t{0}; i < columns.size(); ++i) {
    if (table[columns[i]].empty()) {
      has_gap = true;
    } else if (auto const runs = parse_flag(table[columns[i]])) {
      weekdays |= *runs ? 1U << i : 0U;
    } else {
      table.reject("bad_weekday", table.problem(columns[i], "is not 0 or 1"));
      return std::nullopt;
    }
  }
  if (has_gap) {
    table.repair("weekday_missing", "an empty weekday is read as 0");
  }
  return static_cast<std::uint8_t>(weekdays);
}

void read_calendar(gtfs_table& table, gtfs_feed& feed) {
  auto const id = table.required("service_id");
  auto const from = table.required("start_date");
  auto const until = table.required("end_date");
  auto columns = weekday_columns{};
  std::ranges::transform(kWeekdays, columns.begin(),
                         [&](auto name) { return table.required(name); });
  while (table.next()) {
    auto const first = table.has_id(id) ? date_in(table, from) : std::nullopt;
    auto const last = first ? date_in(table, until) : std::nullopt;
    auto const weekdays = last ? weekdays_in(table, columns) : std::nullopt;
    if (!weekdays) {
      continue;
    }
    auto days = calendar{};
    days.from = *first;
    days.until = *last;
    days.weekdays = *weekdays;
    if (*last < *first) {
      table.repair("calendar_backwards", table.problem(until, "is before start_date"));
      days.weekdays = 0;
    }
    table.add_row(feed.services, id, std::move(days), "duplicate_service");
  }
}

struct removal {
  std::uint32_t service;
  service_day day;
  std::uint32_t line;
};

std::vector<removal> read_exceptions(gtfs_table& table, gtfs_feed& feed) {
  auto const id = table.required("service_id");
  auto const date = table.required("date");
  auto const kind = table.required("exception_type");
  // Without such a row, tickets would be sold for a day on which the trains do not run.
  auto const lose_removal = std::function<void()>{[&] {
    if (auto const service = feed.services.find(table[id])) {
      auto const& days = feed.services[*service];
      if (days.weekdays != 0) {
        feed.lost_removals.emplace(*service, table.location());
      }
    }
  }};
  auto removals = std::vector<removal>{};
  while (table.next(lose_removal)) {
    if (!table.has_id(id)) {
      continue;
    }
    auto const type = table.whole(kind, 1, 2, std::nullopt, "bad_exception_type");
    auto const day = type ? date_in(table, date) : std::nullopt;
    if (!day) {
      if (type != kDateAdded) {
        lose_removal();
      }
      continue;
    }
    auto const known = feed.services.find(table[id]);
    auto const service = known ? *known : *feed.services.add(table[id], calendar{});
    if (type == kDateAdded) {
      feed.services[service].added.push_back(*day);
    } else {
      removals.push_back({service, *day, table.line()});
    }
  }
  return removals;
}

void apply_removals(gtfs_table& table,
                    std::vector<removal> const& removals,
                    gtfs_feed& feed,
                    import_report& report) {
  for (auto i = std::uint32_t{0}; i < feed.services.size(); ++i) {
    std::ranges::sort(feed.services[i].added);
  }
  for (auto const& r : removals) {
    auto& days = feed.services[r.service];
    auto const in_pattern =
        days.from <= r.day && r.day <= days.until && ((days.weekdays >> weekday(r.day)) & 1) != 0;
    if (std::ranges::binary_search(days.added, r.day)) {
      table.reject_line(r.line, "conflicting_exception",
                        fmt::format("{} is also added, so the service runs", to_text(r.day)));
    } else if (in_pattern) {
      days.removed.push_back(r.day);
    } else {
      // Perhaps a mistyped id, which leaves the day on sale.
      if (days.until == service_day{} && days.added.empty()) {
        report.note({table.reader().name(), r.line, "orphan_service",
                     "the service is not in calendar.txt and has no added date"});
      }
      table.ignore_line(r.line, "removal_without_effect",
                        fmt::format("the service does not run on {}", to_text(r.day)));
    }
  }
}

}  // namespace

void read_gtfs_services(gtfs_input& input, gtfs_feed& feed) {
  if (!input.has("calendar.txt") && !input.has("calendar_dates.txt")) {
    throw input.missing_file("calendar.txt");
  }
  input.read("calendar.txt", kCalendarsMax, [&](auto& table) { read_calendar(table, feed); });
  input.read("calendar_dates.txt", kDatesMax, [&](auto& table) {
    apply_removals(table, read_exceptions(table, feed), feed, input.report());
  });
  for (auto i = std::uint32_t{0}; i < feed.services.size(); ++i) {
    feed.services[i] = normalized(std::move(feed.services[i]));
  }
}

}  // namespace chepiao
