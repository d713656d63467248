#include "catalog/timetable/sale_times.h"

#include <charconv>
#include <cstdint>
#include <string_view>

#include <fmt/format.h>

#include "catalog/feed/csv.h"
#include "catalog/feed/import_report.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

constexpr auto kStationsMax = std::uint64_t{100'000};

[[noreturn]] void refuse_row(csv_reader const& rows, std::string_view why) {
  throw unusable_feed{"sale_times", fmt::format("{}:{}: {}", rows.name(), rows.line(), why)};
}

// "08:30" or "8:30".
seconds time_of(csv_reader const& rows, std::string_view text) {
  auto hour = 0;
  auto minute = 0;
  auto const* const end = text.data() + text.size();
  auto const at = std::from_chars(text.data(), end, hour);
  auto const colon = at.ec == std::errc{} && at.ptr != end && *at.ptr == ':';
  auto const rest = colon ? std::from_chars(at.ptr + 1, end, minute) : at;
  auto const whole = colon && rest.ec == std::errc{} && rest.ptr == end && end - at.ptr == 3;
  if (!whole || hour < 0 || hour > 23 || minute < 0 || minute > 59) {
    refuse_row(rows, "a time is HH:MM, up to 23:59");
  }
  return std::chrono::hours{hour} + std::chrono::minutes{minute};
}

}  // namespace

std::vector<seconds> read_sale_times(timetable const& t,
                                     byte_source& source,
                                     std::string const& name) {
  auto rows = csv_reader{source, name, {.rows = kStationsMax}};
  auto const station = rows.column("station");
  auto const time = rows.column("time");
  if (!station || !time) {
    throw unusable_feed{"sale_times", name + ": needs the columns station and time"};
  }
  auto out = std::vector<seconds>(t.stations.size());
  for (auto what = rows.next(); what != csv_row::end; what = rows.next()) {
    if (what == csv_row::malformed) {
      refuse_row(rows, rows.problem());
    }
    auto const found = t.station_by_code(rows[station]);
    if (!found) {
      refuse_row(rows, fmt::format("no station has the code {}", rows[station]));
    }
    out[position(*found)] = time_of(rows, rows[time]);
  }
  return out;
}

}  // namespace chepiao
