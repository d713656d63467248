#include "catalog/bundle_import/station_map_file.h"

#include <fmt/format.h>

#include "catalog/feed/table_folder.h"

namespace chepiao {

station_map read_station_map(std::filesystem::path const& file, std::string const& encoding) {
  auto unused = import_report{};
  auto table = table_file{file, {.required = {"id", "station"}}, unused, encoding};
  auto const fail = [&](std::string_view cause) {
    throw unusable_feed{"bad_station_map",
                        fmt::format("{}:{}: {}", table.rows().name(), table.rows().line(), cause)};
  };
  auto out = station_map{};
  for (auto row = table.next(); row != table_row::end; row = table.next()) {
    if (row == table_row::malformed) {
      fail(table.rows().problem());
    } else if (table["id"].empty()) {
      fail("id is empty");
    } else if (out.emplace(table["id"], table["station"]).first->second != table["station"]) {
      fail(fmt::format("an earlier row gives {} another station", table["id"]));
    }
  }
  return out;
}

}  // namespace chepiao
