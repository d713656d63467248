#include "catalog/import/cn_table.h"

#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/byte_source.h"
#include "catalog/feed/table_reader.h"
#include "catalog/import/native_values.h"
#include "catalog/import/stray_stops.h"
#include "catalog/timetable/known_names.h"
#include "catalog/timetable/position.h"

namespace chepiao {
namespace {

constexpr auto kReportEvery = std::uint64_t{8'192};  // rows between two calls of progress

// "18:07" and "9:55"; kNoTime for "-99:00" and for an empty cell.
cell_value<std::int32_t> listed_time(std::string_view text) {
  if (auto const time = parse_time(text)) {
    return *time < 86'400 ? time : std::unexpected{"is after 23:59; count days in the column day"};
  }
  auto const plain = plain_code(text);
  return plain == "-99:00" || plain == "-99:00:00" || is_placeholder(text) ? kNoTime
                                                                           : parse_time(text);
}

// Says how far a file has been read.
class counted_source final : public byte_source {
 public:
  explicit counted_source(std::filesystem::path const& path)
      : file_{path}, total_{std::filesystem::file_size(path)} {}
  std::size_t read(std::span<char> buffer) override {
    auto const size = file_.read(buffer);
    done_ += size;
    return size;
  }
  int percent() const { return total_ == 0 ? 100 : static_cast<int>(done_ * 100 / total_); }

 private:
  file_source file_;
  std::uint64_t total_;
  std::uint64_t done_ = 0;
};

}  // namespace

class cn_table::reading {
 public:
  reading(table_reader& rows,
          cn_stations const& stations,
          std::vector<unmatched_station>& found,
          import_report& report)
      : rows_{rows}, stations_{stations}, found_{found}, report_{report} {}

  // Nothing when the row is rejected.
  std::optional<cn_row> row() {
    if (rows_[number_].empty() || rows_[name_].empty()) {
      return reject("field_missing", rows_[number_].empty() ? "tid is empty" : "sname is empty");
    }
    auto const stop = stop_number();
    if (!stop) {
      return reject("field_missing", value_problem("sno", rows_[stop_], "is not a stop number"));
    }
    auto const arrives = listed_time(rows_[arrives_]);
    if (!arrives) {
      return reject("bad_time", value_problem("arrv_time", rows_[arrives_], arrives.error()));
    }
    auto const departs = listed_time(rows_[departs_]);
    if (!departs) {
      return reject("bad_time", value_problem("depart_time", rows_[departs_], departs.error()));
    }
    auto const day = parse_whole(rows_[day_]).value_or(-1);
    if (day < 0 || day > 14) {
      return reject("bad_day", value_problem("day", rows_[day_], "is not a number from 1 to 14"));
    }
    // Unusable distances are reported with their run.
    auto const kilometres = parse_whole(rows_[kilometres_]).value_or(-1);
    auto const known = kilometres >= 0 && kilometres <= 100'000;
    return cn_row{rows_.line(),
                  *stop,
                  station_at(),
                  *arrives,
                  *departs,
                  static_cast<std::int32_t>(day),
                  known ? static_cast<std::int32_t>(kilometres) : -1};
  }

  std::string number() const { return plain_code(rows_[number_]); }

  std::optional<std::int32_t> stop_number() const {
    auto const stop = parse_whole(rows_[stop_]);
    return stop && std::in_range<std::int32_t>(*stop)
               ? std::optional{static_cast<std::int32_t>(*stop)}
               : std::nullopt;
  }

 private:
  std::optional<cn_row> reject(std::string reason, std::string_view cause) {
    report_.reject({rows_.name(), rows_.line(), std::move(reason),
                    fmt::format("{} {}: {}", rows_[number_], rows_[name_], cause)});
    return std::nullopt;
  }

  station_id station_at() {
    auto const name = rows_[name_];
    if (auto const known = ids_.find(name); known != ids_.end()) {
      return known->second;
    }
    auto made = stations_.named(std::string{name});
    if (made.code_assumed) {
      report_.repair({rows_.name(), rows_.line(), "station_without_code",
                      fmt::format("{} is called {}", name, made.code)});
    }
    auto const id = station_id{static_cast<std::uint32_t>(found_.size())};
    found_.push_back({.place = std::move(made)});
    ids_.emplace(name, id);
    return id;
  }

  table_reader& rows_;
  cn_stations const& stations_;
  std::vector<unmatched_station>& found_;  // rows refer to their positions
  import_report& report_;
  std::map<std::string, station_id, std::less<>> ids_;
  std::optional<std::size_t> number_ = rows_.column("tid");
  std::optional<std::size_t> stop_ = rows_.column("sno");
  std::optional<std::size_t> name_ = rows_.column("sname");
  std::optional<std::size_t> arrives_ = rows_.column("arrv_time");
  std::optional<std::size_t> departs_ = rows_.column("depart_time");
  std::optional<std::size_t> day_ = rows_.column("day");
  std::optional<std::size_t> kilometres_ = rows_.column("mileage");
};

void cn_table::read(std::filesystem::path const& path,
                    import_options const& options,
                    cn_stations const& stations,
                    timetable_builder& builder,
                    import_report& report,
                    import_progress const& progress) {
  file_ = path.filename().string();
  auto source = counted_source{path};
  auto const columns =
      table_columns{{"tid", "sno", "sname", "arrv_time", "depart_time", "day", "mileage"}};
  auto rows = table_reader{source, file_, columns, report, {.encoding = options.encoding}};
  if (rows.empty()) {
    throw unusable_feed{"missing_column", fmt::format("{} is empty; it needs the columns {}", file_,
                                                      fmt::join(columns.required, ", "))};
  }
  auto found = std::vector<unmatched_station>{};
  auto current = cn_table::reading{rows, stations, found, report};
  auto positions = std::map<std::string, std::size_t, std::less<>>{};
  auto strays = stray_stops{};
  for (auto kind = rows.next(); kind != table_row::end; kind = rows.next()) {
    if (progress && rows.rows() % kReportEvery == 0) {
      progress(source.percent() * 7 / 10, file_);
    }
    if (kind == table_row::malformed) {
      report.reject({file_, rows.line(), "malformed_row", rows.problem()});
    }
    auto const row = kind == table_row::good ? current.row() : std::nullopt;
    auto const number = current.number();
    // In a malformed row, the number may have swallowed other cells.
    if (number.empty() || (kind == table_row::malformed && !positions.contains(number))) {
      strays.add_stray({}, current.stop_number(), rows.line());
    }
    if (number.empty()) {
      continue;
    }
    auto const [at, is_new] = positions.try_emplace(number, numbers_.size());
    auto& train = is_new ? numbers_.emplace_back(numbered{.number = number}) : numbers_[at->second];
    if (row) {
      strays.add_known(at->second, row->stop_number);
      train.rows.push_back(*row);
    } else if (train.lost_line == 0) {
      train.lost_line = rows.line();
    }
  }
  auto const ids = builder.add_stations(std::move(found), station_codes::of_source,
                                        options.station_decisions, report);
  for (auto& train : numbers_) {
    for (auto& row : train.rows) {
      row.at = ids[position(row.at)];
    }
  }
  for (auto const& [train, line] : strays.losses()) {
    auto& lost_line = numbers_[train].lost_line;
    lost_line = lost_line == 0 ? line : lost_line;
  }
}

}  // namespace chepiao
