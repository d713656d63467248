#include "catalog/routing/change_table.h"

#include <chrono>
#include <cstdint>
#include <optional>

#include "catalog/feed/cell_values.h"
#include "platform/text/half_width.h"

namespace chepiao {
namespace {

constexpr auto kMinutesMax = std::int64_t{24} * 60;
constexpr auto kChangeRowsMax = std::uint64_t{10'000};

std::optional<seconds> least_of(side_table const& rows) {
  if (half_width(rows["minutes"]) == "-") {
    return std::nullopt;
  }
  auto const minutes = parse_whole(rows["minutes"]);
  if (!minutes || *minutes < 0 || *minutes > kMinutesMax) {
    rows.fail("minutes must be a whole number up to 1440, or - where changing is not possible");
  }
  return std::chrono::minutes{*minutes};
}

}  // namespace

std::vector<change_rules::row> read_change_table(timetable const& t,
                                                 side_table_input const& input) {
  auto rows = side_table{
      input, "change_table", {.required = {"from", "to", "minutes"}}, {.rows = kChangeRowsMax}};
  auto out = std::vector<change_rules::row>{};
  while (rows.next()) {
    out.push_back({.from = rows.station_in(t, "from"),
                   .to = rows.station_in(t, "to"),
                   .least = least_of(rows)});
  }
  return out;
}

}  // namespace chepiao
