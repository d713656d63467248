#include "catalog/timetable/sale_times.h"

#include <chrono>
#include <cstdint>

#include <fmt/format.h>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/position.h"

namespace chepiao {

std::vector<seconds> read_sale_times(timetable const& t, side_table_input const& input) {
  constexpr auto kSaleTimeRowsMax = std::uint64_t{100'000};
  auto rows = side_table{
      input, "sale_times", {.required = {"station", "time"}}, {.rows = kSaleTimeRowsMax}};
  auto out = std::vector<seconds>(t.stations.size());
  auto lines = std::vector<std::uint64_t>(t.stations.size());
  while (rows.next()) {
    auto const at = position(rows.station_in(t, "station"));
    auto const parsed = parse_time(rows["time"]);
    auto const time = seconds{parsed.value_or(0)};
    // Sale times are published to the minute.
    if (!parsed || time >= std::chrono::days{1} || *parsed % 60 != 0) {
      rows.fail("a time is HH:MM, up to 23:59");
    }
    if (lines[at] != 0 && out[at] != time) {
      input.report.note({input.name, rows.line(), "duplicate_station",
                         fmt::format("{} has another time in line {}; the later row counts",
                                     rows["station"], lines[at])});
    }
    out[at] = time;
    lines[at] = rows.line();
  }
  return out;
}

}  // namespace chepiao
