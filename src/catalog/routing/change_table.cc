#include "catalog/routing/change_table.h"

#include <charconv>
#include <cstdint>
#include <optional>

#include <fmt/format.h>

#include "catalog/feed/csv.h"
#include "catalog/feed/import_report.h"

namespace chepiao {
namespace {

constexpr auto kMinutesMax = 24 * 60;
constexpr auto kRowsMax = std::uint64_t{10'000};

[[noreturn]] void reject(csv_reader const& rows, std::string_view why) {
  throw unusable_feed{"change_table", fmt::format("{}:{}: {}", rows.name(), rows.line(), why)};
}

station_id station_of(timetable const& t, csv_reader const& rows, std::string_view code) {
  auto const found = t.station_by_code(code);
  if (!found) {
    reject(rows, fmt::format("no station has the code {}", code));
  }
  return *found;
}

std::optional<seconds> least_of(csv_reader const& rows, std::string_view text) {
  if (text == "-") {
    return std::nullopt;
  }
  auto minutes = 0;
  auto const [end, failed] = std::from_chars(text.data(), text.data() + text.size(), minutes);
  if (failed != std::errc{} || end != text.data() + text.size() || minutes < 0 ||
      minutes > kMinutesMax) {
    reject(rows, "minutes are a whole number up to 1440, or - where nobody changes");
  }
  return std::chrono::minutes{minutes};
}

}  // namespace

std::vector<change_rules::row> read_change_table(timetable const& t,
                                                 byte_source& source,
                                                 std::string const& name) {
  auto rows = csv_reader{source, name, {.rows = kRowsMax}};
  auto const from = rows.column("from");
  auto const to = rows.column("to");
  auto const minutes = rows.column("minutes");
  if (!from || !to || !minutes) {
    throw unusable_feed{"change_table", name + ": needs the columns from, to and minutes"};
  }
  auto out = std::vector<change_rules::row>{};
  for (auto what = rows.next(); what != csv_row::end; what = rows.next()) {
    if (what == csv_row::malformed) {
      reject(rows, rows.problem());
    }
    out.push_back({.from = station_of(t, rows, rows[from]),
                   .to = station_of(t, rows, rows[to]),
                   .least = least_of(rows, rows[minutes])});
  }
  return out;
}

}  // namespace chepiao
