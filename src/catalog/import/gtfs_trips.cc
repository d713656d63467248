#include <string>
#include <unordered_map>

#include <fmt/format.h>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/import/gtfs_value.h"
#include "platform/text/half_width.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kTripsMax = 500'000;
constexpr std::uint64_t kFrequenciesMax = 100'000;
constexpr std::size_t kShortNameMax = 40;
constexpr std::size_t kHeadsignBytesMax = 200;
constexpr std::int64_t kHeadwayMinS = 60;
constexpr std::int64_t kHeadwayMaxS = 86'400;

// A field that may hold a train number, as it would be typed: "Ｇ１" is "G1", "101.0" is "101".
std::string typed_number(std::string_view field) {
  return std::string{without_zero_decimals(half_width(field))};
}

std::string short_name_in(gtfs_table& table, gtfs_table::column column) {
  if (table[column].size() > kShortNameMax) {
    table.repair(
        "number_too_long",
        fmt::format("trip_short_name has more than {} bytes and is not used", kShortNameMax));
    return {};
  }
  auto number = typed_number(table[column]);
  return headsign_is_number(number) ? number : std::string{table[column]};
}

std::string headsign_number_in(std::string_view headsign) {
  auto number = typed_number(headsign);
  return headsign_is_number(number) ? number : std::string{};
}

void read_trip_rows(gtfs_table& table, gtfs_feed& feed) {
  auto const id = table.required("trip_id");
  auto const route = table.required("route_id");
  auto const service = table.required("service_id");
  auto const short_name = table.optional("trip_short_name");
  auto const headsign = table.optional("trip_headsign");
  auto const block = table.optional("block_id");
  auto const direction = table.optional("direction_id");
  while (table.next()) {
    if (!table.has_id(id)) {
      continue;
    }
    auto const on = feed.routes.find(table[route]);
    auto const days = feed.services.find(table[service]);
    if (is_pseudo_trip(table[id])) {
      table.ignore("pseudo_trip", std::string{table[id]});
    } else if (!on) {
      table.reject("orphan_route", table.problem(route, "is not a usable route of routes.txt"));
    } else if (!days) {
      table.reject(
          "orphan_service",
          table.problem(service, "has no usable row in calendar.txt or calendar_dates.txt"));
    } else {
      auto const lost = feed.lost_removals.find(*days);
      auto row = gtfs_trip{.id = std::string{table[id]},
                           .short_name = short_name_in(table, short_name),
                           .headsign_number = headsign_number_in(table[headsign]),
                           .block = std::string{table[block]},
                           .route = *on,
                           .service = *days,
                           .line = table.line(),
                           .lost_row = lost == feed.lost_removals.end() ? "" : lost->second};
      row.headsign = utf8_prefix(table[headsign], kHeadsignBytesMax);
      if (auto const way = parse_whole(table[direction]).value_or(-1); way == 0 || way == 1) {
        row.direction = way == 1;
      }
      table.add_row(feed.trips, id, std::move(row), "duplicate_trip");
    }
  }
}

struct frequency_columns {
  std::size_t from;
  std::size_t until;
  std::size_t headway;
};

std::optional<gtfs_frequency> frequency_in(gtfs_table& table,
                                           frequency_columns const& at,
                                           std::uint32_t trip) {
  auto const begin = parse_time(table[at.from]);
  auto const end = parse_time(table[at.until]);
  if (!begin || !end || *end <= *begin) {
    table.reject("bad_frequency",
                 begin ? table.problem(at.until, end ? "is not after start_time" : end.error())
                       : table.problem(at.from, begin.error()));
    return std::nullopt;
  }
  auto const every =
      table.whole(at.headway, kHeadwayMinS, kHeadwayMaxS, std::nullopt, "bad_frequency");
  if (!every) {
    return std::nullopt;
  }
  return gtfs_frequency{trip, *begin, *end, static_cast<std::int32_t>(*every)};
}

void read_frequency_rows(gtfs_table& table, gtfs_feed& feed) {
  auto const id = table.required("trip_id");
  auto const at = frequency_columns{table.required("start_time"), table.required("end_time"),
                                    table.required("headway_secs")};
  auto lost = std::unordered_map<std::uint32_t, std::string>{};
  auto const lose_row = std::function<void()>{[&] {
    if (auto const trip = feed.trips.find(table[id])) {
      lost.emplace(*trip, table.location());
    }
  }};
  while (table.next(lose_row)) {
    auto const trip = feed.trips.find(table[id]);
    if (!trip) {
      table.reject("orphan_trip", table.problem(id, "is not a usable trip of trips.txt"));
    } else if (auto const frequency = frequency_in(table, at, *trip)) {
      feed.frequencies.push_back(*frequency);
    } else {
      lose_row();
    }
  }
  // A trip that has lost all its frequencies would run once, at times that are only a pattern.
  for (auto const& frequency : feed.frequencies) {
    lost.erase(frequency.trip);
  }
  for (auto& [trip, location] : lost) {
    feed.trips[trip].lost_row = std::move(location);
  }
}

}  // namespace

void read_gtfs_trips(gtfs_input& input, gtfs_feed& feed) {
  input.read("trips.txt", kTripsMax, [&](auto& table) { read_trip_rows(table, feed); });
}

void read_gtfs_frequencies(gtfs_input& input, gtfs_feed& feed) {
  input.read("frequencies.txt", kFrequenciesMax,
             [&](auto& table) { read_frequency_rows(table, feed); });
}

}  // namespace chepiao
