#include <array>
#include <utility>

#include <fmt/format.h>

#include "catalog/feed/table_folder.h"
#include "catalog/import/cn_run.h"
#include "catalog/import/cn_stations.h"
#include "catalog/import/cn_table.h"
#include "catalog/import/import.h"
#include "catalog/import/native_days.h"
#include "catalog/import/run_defect.h"
#include "catalog/timetable/builder.h"

namespace chepiao {
namespace {

// Some runs are four days under way: those that left before today still take passengers.
constexpr auto kDaysBack = std::int32_t{7};
constexpr auto kDaily = std::uint8_t{0x7F};

// The last five come with the published tables and are not needed.
constexpr auto kNationalFiles = std::to_array<std::string_view>(
    {"info.csv", "stations.txt", "sname.txt", "sname_city.csv", "rules.toml", "city.csv", "map.csv",
     "raw_train.csv", "tid.csv", "via.csv"});

cn_stations stations_for(table_folder const& folder,
                         import_options const& options,
                         import_report& report) {
  auto out = cn_stations{options.encoding};
  // A file that only resembles an optional table may be something else, so it cannot stop the
  // import.
  auto const read = [&](char const* name, auto read_file) {
    try {
      auto const path = folder.find(name);
      if (path) {
        (out.*read_file)(*path, report);
      }
      return path.has_value();
    } catch (unusable_feed const& error) {
      if (folder.has_exact(name)) {
        throw;
      }
      report.note({name, 0, error.code(), error.what()});
      return false;
    }
  };
  if (options.stations) {
    out.read_list(*options.stations, report);
  } else if (!read("stations.txt", &cn_stations::read_list)) {
    read("sname.txt", &cn_stations::read_codes);
  }
  read("sname_city.csv", &cn_stations::read_cities);
  return out;
}

// "D" of "D48"; "P" (ordinary train) for numbers without a letter.
std::string kind_of(std::string_view number) {
  auto const end = number.find_first_of("0123456789");
  return end == 0 || end == std::string_view::npos ? "P" : std::string{number.substr(0, end)};
}

void add_number(cn_table::numbered&& from,
                std::string const& file,
                calendar const& days,
                std::uint32_t zone,
                timetable_builder& builder,
                import_report& report) {
  if (from.lost_line != 0) {
    for (auto const& row : from.rows) {
      report.reject(
          {file, row.line, "incomplete_service",
           fmt::format("{}: its stop at {}:{} cannot be used", from.number, file, from.lost_line)});
    }
    return;
  }
  auto made = make_cn_run(from.number, file, std::move(from.rows), report);
  auto draft = run_draft{};
  draft.key = from.number;
  draft.number = from.number;
  draft.kind = kind_of(from.number);
  draft.zone = zone;
  draft.days = days;
  draft.calls = made.calls;
  draft.distance_usable = made.distance_usable;
  if (auto const defect = builder.add_run(std::move(draft))) {
    auto const cause = run_defect_text(*defect, made.calls, file, made.lines);
    for (auto const line : made.lines) {
      report.reject({file, line, std::string{*defect}, fmt::format("{}: {}", from.number, cause)});
    }
  }
}

}  // namespace

imported import_cn(std::filesystem::path const& folder,
                   timetable const* previous,
                   import_options const& options,
                   import_progress const& progress) {
  auto out = imported{};
  auto const files = table_folder{folder, out.report, options.encoding};
  auto const info = files.require("info.csv");
  files.report_unknown(kNationalFiles);
  auto builder = timetable_builder{previous, options.formations(options.mapping),
                                   merge_rule::numbers_of_one_run};
  builder.set_name("China, national timetable (imported, not live)");
  builder.set_money(currency{{'C', 'N', 'Y'}});
  if (options.keeps_setup()) {
    builder.keep_setup();
    builder.set_name(previous->name);
    builder.set_url(previous->operator_url);
    builder.set_money(previous->money);
  }
  builder.set_operator_zone("Asia/Shanghai");
  auto const zone = builder.zone("Asia/Shanghai");
  auto const stations = stations_for(files, options, out.report);
  auto table = cn_table{};
  table.read(info, options, stations, builder, out.report, progress);
  auto const days = calendar{kDaily, options.today + -kDaysBack, kLastCalendarDay, {}, {}};
  for (auto& number : table.numbers()) {
    add_number(std::move(number), table.file(), days, zone, builder, out.report);
  }
  if (progress) {
    progress(80, "runs");
  }
  out.schedule = builder.finish(out.report, options.today, options.presale_days);
  out.heirs = builder.heirs();
  out.report.fares_assumed = true;
  if (progress) {
    progress(100, "done");
  }
  return out;
}

}  // namespace chepiao
