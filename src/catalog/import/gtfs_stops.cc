#include <string>
#include <vector>

#include <fmt/format.h>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/import/native_values.h"
#include "catalog/timetable/builder.h"
#include "platform/text/utf8.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kStopsMax = 500'000;
constexpr std::size_t kNameBytesMax = 200;
// A boarding area lies on a platform, a platform in a station.
constexpr int kLevelsMax = 3;

struct stop_columns {
  explicit stop_columns(gtfs_table const& table)
      : id{table.required("stop_id")},
        name{table.optional("stop_name")},
        latitude{table.optional("stop_lat")},
        longitude{table.optional("stop_lon")},
        zone{table.optional("stop_timezone")},
        parent{table.optional("parent_station")},
        fare_zone{table.optional("zone_id")},
        platform{table.optional("platform_code")},
        address{table.optional("stop_address")},
        description{table.optional("stop_desc")} {}

  std::size_t id;
  std::optional<std::size_t> name;
  std::optional<std::size_t> latitude;
  std::optional<std::size_t> longitude;
  std::optional<std::size_t> zone;
  std::optional<std::size_t> parent;
  std::optional<std::size_t> fare_zone;
  std::optional<std::size_t> platform;
  std::optional<std::size_t> address;
  std::optional<std::size_t> description;
};

std::optional<geo_point> point_of(gtfs_table& table, stop_columns const& at) {
  auto const point = parse_location(table[at.latitude], table[at.longitude]);
  if (!point) {
    table.repair("bad_position", point.error());
  }
  return point.value_or(std::nullopt);
}

std::string zone_of(gtfs_table& table, stop_columns const& at) {
  auto zone = std::string{table[at.zone]};
  if (!zone.empty() && !timetable_builder::zone_known(zone)) {
    table.repair("unknown_zone",
                 table.problem(at.zone, "is not an IANA time zone and is not used"));
    return "";
  }
  return zone;
}

// The parents as they are written; they may stand after their children.
std::vector<std::string> read_stop_rows(gtfs_table& table, gtfs_feed& feed) {
  auto const at = stop_columns{table};
  auto parents = std::vector<std::string>{};
  while (table.next()) {
    if (!table.has_id(at.id)) {
      continue;
    }
    auto row = gtfs_stop{};
    row.id = table[at.id];
    row.name = utf8_prefix(table[at.name], kNameBytesMax);
    if (row.name.size() < table[at.name].size()) {
      table.repair("name_too_long", fmt::format("stop_name is cut to {} bytes", kNameBytesMax));
    }
    row.zone = zone_of(table, at);
    row.station = feed.stops.size();
    row.where = point_of(table, at);
    row.fare_zone = table[at.fare_zone];
    row.platform_code = utf8_prefix(table[at.platform], kNameBytesMax);
    row.address = utf8_prefix(table[at.address], kStationTextBytesMax);
    if (table[at.description] != table[at.name]) {
      row.directions = utf8_prefix(table[at.description], kStationTextBytesMax);
    }
    row.line = table.line();
    if (table.add_row(feed.stops, at.id, std::move(row), "duplicate_stop")) {
      parents.emplace_back(table[at.parent]);
    }
  }
  return parents;
}

void find_parents(gtfs_table& table, std::vector<std::string> const& parents, gtfs_feed& feed) {
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    if (parents[i].empty()) {
      continue;
    }
    auto const parent = feed.stops.find(parents[i]);
    if (parent && *parent != i) {
      feed.stops[i].station = *parent;
    } else {
      table.repair_line(
          feed.stops[i].line, "orphan_parent",
          value_problem("parent_station", parents[i], "is not another stop of the file"));
    }
  }
}

// From the parent to the outermost one. Parents that go round in a circle are nobody's.
void find_stations(gtfs_table& table, gtfs_feed& feed) {
  auto stations = std::vector<std::uint32_t>{};
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    auto station = i;
    for (auto level = 0; level < kLevelsMax; ++level) {
      station = feed.stops[station].station;
    }
    if (feed.stops[station].station != station) {
      table.repair_line(feed.stops[i].line, "circle_of_parents", feed.stops[i].id);
      station = i;
    }
    stations.push_back(station);
  }
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    feed.stops[i].station = stations[i];
  }
}

void fill_gaps(gtfs_table& table, gtfs_feed& feed) {
  for (auto i = std::uint32_t{0}; i < feed.stops.size(); ++i) {
    auto& stop = feed.stops[i];
    if (stop.name.empty() && stop.station == i) {
      table.repair_line(stop.line, "stop_name_missing", stop.id);
      stop.name = stop.id;
    }
    if (!stop.where) {
      stop.where = feed.stops[stop.station].where;
    }
    // A station without a zone of its own is where its platforms are.
    if (feed.stops[stop.station].zone.empty()) {
      feed.stops[stop.station].zone = stop.zone;
    }
  }
}

}  // namespace

void read_gtfs_stops(gtfs_input& input, gtfs_feed& feed) {
  input.read("stops.txt", kStopsMax, [&](auto& table) {
    auto const parents = read_stop_rows(table, feed);
    find_parents(table, parents, feed);
    find_stations(table, feed);
    fill_gaps(table, feed);
  });
}

}  // namespace chepiao
