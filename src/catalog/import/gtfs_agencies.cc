#include <string>

#include <fmt/format.h>

#include "catalog/import/gtfs_feed.h"
#include "catalog/import/gtfs_input.h"
#include "catalog/timetable/builder.h"

namespace chepiao {
namespace {

constexpr std::uint64_t kAgenciesMax = 10'000;
constexpr std::uint64_t kRoutesMax = 100'000;
constexpr auto kNotAZone = "is not an IANA time zone such as Europe/Berlin";

// Rail for what is no route type.
std::int32_t route_type_in(gtfs_table& table, gtfs_table::column route_type) {
  auto const read = parse_whole(table[route_type]).value_or(-1);
  if (read < 0) {
    table.repair("bad_route_type", fmt::format("route_type \"{}\" is not a route type; the route "
                                               "is sold as rail",
                                               table[route_type]));
  }
  auto const is_known =
      (read >= 0 && read <= 7) || read == 11 || read == 12 || (read >= 100 && read < 1800);
  return is_known ? static_cast<std::int32_t>(read) : 2;
}

void read_agency_rows(gtfs_table& table, gtfs_feed& feed) {
  auto const name = table.required("agency_name");
  auto const zone = table.required("agency_timezone");
  auto const id = table.optional("agency_id");
  auto const url = table.optional("agency_url");
  auto why_none = table.reader().name() + " has no rows";
  auto const on_malformed = [&] {
    why_none = fmt::format("{}: {}", table.location(), table.reader().problem());
  };
  while (table.next(on_malformed)) {
    auto row = gtfs_agency{std::string{table[id]}, std::string{table[name]},
                           std::string{table[zone]}, std::string{table[url]}};
    if (!timetable_builder::zone_known(row.zone)) {
      if (feed.agencies.size() == 0) {
        throw unusable_feed{"unknown_zone",
                            table.location() + ": " + table.problem(zone, kNotAZone)};
      }
      row.zone = feed.agencies[0].zone;
      table.repair("unknown_zone",
                   fmt::format("{}; {} is used", table.problem(zone, kNotAZone), row.zone));
    }
    table.add_row(feed.agencies, id, std::move(row), "duplicate_agency");
  }
  if (feed.agencies.size() == 0) {
    throw unusable_feed{"no_agency", why_none};
  }
}

void read_feed_info(gtfs_table& table, gtfs_feed& feed) {
  auto const publisher = table.optional("feed_publisher_name");
  auto const url = table.optional("feed_publisher_url");
  auto const language = table.optional("feed_lang");
  while (table.next()) {
    if (feed.publisher.empty()) {
      feed.publisher = table[publisher];
      feed.publisher_url = table[url];
    }
    if (feed.language.empty()) {
      feed.language = table[language];
    }
  }
}

std::uint32_t agency_of_route(gtfs_table& table, gtfs_table::column agency, gtfs_feed const& feed) {
  if (table[agency].empty()) {
    if (feed.agencies.size() > 1) {
      table.repair("agency_missing",
                   fmt::format("no agency_id; the route is given to {}", feed.agencies[0].name));
    }
    return 0;
  }
  auto const owner = feed.agencies.find(table[agency]);
  if (!owner) {
    table.repair("orphan_agency",
                 table.problem(agency, "is not in agency.txt; the route is given to " +
                                           feed.agencies[0].name));
  }
  return owner.value_or(0);
}

void read_route_rows(gtfs_table& table, gtfs_feed& feed) {
  auto const id = table.required("route_id");
  auto const type = table.optional("route_type");
  auto const agency = table.optional("agency_id");
  auto const short_name = table.optional("route_short_name");
  auto const long_name = table.optional("route_long_name");
  auto const network = table.optional("network_id");
  while (table.next()) {
    if (!table.has_id(id)) {
      continue;
    }
    auto const name = !table[short_name].empty()  ? table[short_name]
                      : !table[long_name].empty() ? table[long_name]
                                                  : table[id];
    auto row = gtfs_route{.id = std::string{table[id]},
                          .name = std::string{name},
                          .agency = agency_of_route(table, agency, feed),
                          .network = std::string{table[network]},
                          .line = table.line(),
                          .short_name = std::string{table[short_name]},
                          .long_name = std::string{table[long_name]},
                          .type = route_type_in(table, type)};
    table.add_row(feed.routes, id, std::move(row), "duplicate_route");
  }
}

}  // namespace

void read_gtfs_agencies(gtfs_input& input, gtfs_feed& feed) {
  input.read("agency.txt", kAgenciesMax, [&](auto& table) { read_agency_rows(table, feed); });
  input.read_dispensable("feed_info.txt", kAgenciesMax,
                         [&](auto& table) { read_feed_info(table, feed); });
}

void read_gtfs_routes(gtfs_input& input, gtfs_feed& feed) {
  input.read("routes.txt", kRoutesMax, [&](auto& table) { read_route_rows(table, feed); });
}

}  // namespace chepiao
