#include "catalog/bundle_import/supplied_fares.h"

#include <utility>

#include <fmt/format.h>

#include "catalog/fare/gtfs_fares.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/passenger_types.h"

namespace chepiao {
namespace {

void note_unused_entries(gtfs_fare_map const& map, std::string const& file, import_report& report) {
  for (auto const& [what, entries] :
       {std::pair{"fare", &map.fares}, {"rider category", &map.riders}}) {
    for (auto const& each : *entries) {
      if (!each.is_used) {
        report.note({file, 0, "mapping_unused",
                     fmt::format("the entry {} applies to no {} of the feed", each.id, what)});
      }
    }
  }
}

}  // namespace

supplied_fares read_gtfs_source_fares(gtfs_fare_source const& source,
                                      imported& feed,
                                      std::int32_t rounding_step) {
  auto types = tariff{};
  if (source.passengers) {
    read_passenger_table(source.passengers->parent_path(), feed.schedule, feed.report,
                         source.encoding, types);
  }
  auto const own_types = source.passengers ? own_type_codes(types) : source.own_types;
  auto const map = source.fare_map.empty()
                       ? gtfs_fare_map::built_in(own_types)
                       : gtfs_fare_map::parse(source.fare_map, source.fare_map_name, own_types);
  auto out = supplied_fares{
      .tables = gtfs_fares(source.feed, feed.schedule, map, feed.report, source.encoding),
      .has_all_prices = true};
  if (!source.fare_map.empty()) {
    note_unused_entries(map, source.fare_map_name, feed.report);
  }
  if (source.passengers && !out.tables) {
    out.tables.emplace();
  }
  if (out.tables) {
    out.tables->rounding_step = rounding_step;
    out.tables->passengers = std::move(types.passengers);
    out.tables->categories = std::move(types.categories);
  }
  return out;
}

}  // namespace chepiao
