#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "catalog/fare/assumed_tariff.h"
#include "catalog/fare/gtfs_fares.h"
#include "catalog/fare/native_tariff.h"
#include "catalog/fare/rulebook.h"
#include "catalog/feed/table_folder.h"
#include "catalog/import/import.h"
#include "catalog/timetable/toml_names.h"
#include "cli/commands/import_conflicts.h"
#include "cli/commands/import_summary.h"
#include "cli/commands/progress_bar.h"
#include "platform/base/clock.h"
#include "platform/base/io.h"
#include "server/wiring/catalogue.h"
#include "server/wiring/commands.h"
#include "server/wiring/data_folder.h"
#include "server/wiring/exit_code.h"
#include "server/wiring/store_check.h"
#include "server/wiring/store_registry.h"

namespace chepiao::app {
namespace {

using format = import_arguments::format;

// Before the first import the operator's zone is not known yet; the usual one does for counting
// departures.
service_day today_for(timetable const* previous, instant now) {
  if (previous != nullptr) {
    return previous->today(now);
  }
  auto none = timetable{};
  none.build_index();
  return none.today(now);
}

imported read_feed(import_arguments const& arguments,
                   timetable const* previous,
                   sold_departures sold,
                   progress_bar& bar) {
  auto const now = system_clock{}.now();
  auto const options = import_options{
      .mapping = arguments.mapping,
      .stations = arguments.stations,
      .today = today_for(previous, now),
      .encoding = arguments.encoding,
      .sold = std::move(sold),
  };
  auto const progress = [&](int percent, std::string const& what) { bar.show(percent, what); };
  switch (arguments.feed) {
    case format::gtfs:
      return import_gtfs(arguments.source, previous, options, progress);
    case format::cn:
      return import_cn(arguments.source, previous, options, progress);
    case format::native:
      return import_native(arguments.source, previous, options, progress);
  }
  std::unreachable();
}

int refuse_conflicts(std::vector<import_conflict> const& conflicts,
                     import_arguments::output print) {
  if (print == import_arguments::output::json) {
    auto list = boost::json::array{};
    for (auto const& c : conflicts) {
      list.push_back({{"departure_id", to_text(c.departure)},
                      {"service", c.service},
                      {"tickets", c.tickets},
                      {"reason", to_text(c.reason)}});
    }
    fmt::print("{}\n", boost::json::serialize(boost::json::object{{"conflicts", list}}));
  } else {
    fmt::print(stderr,
               "Refused: {} departures with sold seats would change. Nothing was imported.\n",
               conflicts.size());
    for (auto const& c : conflicts) {
      fmt::print(stderr, "  {} {} ({} tickets): {}\n", c.service, to_text(c.departure.day),
                 c.tickets, to_text(c.reason));
    }
  }
  return kConflicts;
}

tariff tariff_for(import_arguments const& arguments, imported& feed) {
  if (arguments.feed == format::native) {
    if (auto own = native_tariff(arguments.source, feed.schedule, feed.report, arguments.encoding,
                                 feed.defined_classes)) {
      return *std::move(own);
    }
  }
  if (arguments.feed == format::gtfs) {
    auto const map =
        arguments.fare_map ? gtfs_fare_map::load(*arguments.fare_map) : gtfs_fare_map::built_in();
    if (auto own =
            gtfs_fares(arguments.source, feed.schedule, map, feed.report, arguments.encoding)) {
      feed.report.fares_assumed = false;
      return *std::move(own);
    }
  }
  feed.report.fares_assumed = true;
  return assumed_tariff(feed.schedule);
}

std::optional<std::filesystem::path> rules_file(import_arguments const& arguments) {
  if (arguments.rules || !std::filesystem::is_directory(arguments.source)) {
    return arguments.rules;
  }
  auto unused = import_report{};
  return table_folder{arguments.source, unused, {}}.find("rules.toml");
}

// The importers do not know which files of the source folder the options name.
void drop_notes_about_named_files(import_arguments const& arguments, import_report& report) {
  for (auto const& named :
       {arguments.mapping, arguments.stations, arguments.fare_map, rules_file(arguments)}) {
    std::erase_if(report.notes, [&](import_report::finding const& note) {
      auto failure = std::error_code{};
      return named && note.reason == "unknown_file" &&
             std::filesystem::equivalent(*named, arguments.source / note.file, failure);
    });
  }
}

// Those of the import; where it brings none, those in force stay. Throws unusable_feed.
rulebook rules_for(import_arguments const& arguments,
                   catalogue const* in_force,
                   service_day today) {
  auto const own = rules_file(arguments);
  if (!own) {
    return in_force != nullptr ? *in_force->rules : rulebook::built_in();
  }
  auto next = rulebook::load(*own);
  if (in_force != nullptr) {
    auto const conflicts = rulebook_conflicts(*in_force->rules, next, today);
    if (!conflicts.empty()) {
      throw unusable_feed{"rules_changed", fmt::format("{}: {}", own->filename().string(),
                                                       fmt::join(conflicts, "; "))};
    }
  }
  return next;
}

}  // namespace

int import_feed(import_arguments const& arguments) {
  auto files = system_io{};
  auto const folder = data_folder{arguments.data, when_missing::create};
  require_stores(folder.path());
  auto const in_force = load_catalogue(files, folder.path());
  auto const* previous = in_force ? in_force->schedule.get() : nullptr;
  auto const rules = rules_for(arguments, in_force ? &*in_force : nullptr,
                               today_for(previous, system_clock{}.now()));
  auto bar = std::make_unique<progress_bar>();
  auto sold = in_force && arguments.feed == format::gtfs
                  ? sold_on(*in_force, folder, files, today_for(previous, system_clock{}.now()))
                  : sold_departures{};
  auto feed = read_feed(arguments, previous, std::move(sold), *bar);
  auto const prices = tariff_for(arguments, feed);
  if (auto const own_rules = rules_file(arguments)) {
    report_unknown_codes(*own_rules, feed.schedule, feed.report);
  }
  drop_notes_about_named_files(arguments, feed.report);
  auto const conflicts = conflicts_with_sold_seats(folder, files, feed.schedule,
                                                   feed.schedule.today(system_clock{}.now()));
  bar.reset();
  if (!conflicts.empty()) {
    return refuse_conflicts(conflicts, arguments.print);
  }
  replace_catalogue(folder.path(),
                    [&] { save_catalogue(files, folder.path(), feed.schedule, prices, rules); });
  auto const findings = findings_csv(feed.report);
  files.write_atomic(folder.path() / "import-report.csv", std::as_bytes(std::span{findings}));
  if (arguments.print == import_arguments::output::json) {
    fmt::print("{}\n", summary_json(feed.report));
  } else {
    fmt::print("{}", summary_text(feed.report));
  }
  return kDone;
}

}  // namespace chepiao::app
