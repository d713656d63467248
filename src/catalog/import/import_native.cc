#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "catalog/feed/catalog_toml.h"
#include "catalog/feed/table_folder.h"
#include "catalog/import/import.h"
#include "catalog/import/native_feed_details.h"
#include "catalog/import/native_stations.h"
#include "catalog/import/native_tables.h"
#include "catalog/import/native_transfers.h"
#include "catalog/timetable/builder.h"
#include "platform/text/ascii.h"
#include "platform/text/country_code.h"
#include "platform/text/nearest_name.h"

namespace chepiao {
namespace {

constexpr auto kNativeFiles = std::to_array<std::string_view>(
    {"network.toml",       "stations.csv",       "services.csv",       "stops.csv",
     "fares.csv",          "areas.csv",          "area_fares.csv",     "bands.csv",
     "rates.csv",          "passengers.csv",     "fares.toml",         "rules.toml",
     "formations.toml",    "fare_networks.csv",  "fare_times.csv",     "transfer_fares.csv",
     "transfer_trips.csv", "transfer_rules.csv", "through_trains.csv", "calendars.csv",
     "routes.csv",         "fare_joins.csv"});
constexpr auto kPriceFiles = std::to_array<std::string_view>(
    {"fares.csv", "area_fares.csv", "bands.csv", "rates.csv", "fares.toml"});

struct network {
  std::string name;
  currency money;
  std::string zone;
  std::string url;
  std::string country;
};

network read_network(std::filesystem::path const& file, import_report& report) {
  auto source = catalog_toml("network.toml", "bad_network");
  source.dialect = {};
  auto const table = source.load(file);
  auto const whole = toml_reader{source, table};
  constexpr auto kKeys =
      std::to_array<std::string_view>({"name", "currency", "zone", "url", "country"});
  for (auto const& [key, value] : table) {
    if (std::ranges::find(kKeys, key.str()) != kKeys.end()) {
      continue;
    }
    auto const cause = std::string{key.str()} + " is not known" + did_you_mean(key.str(), kKeys);
    if (auto const meant = nearest_name(key.str(), kKeys); meant && !table.contains(*meant)) {
      whole.fail(fmt::format("line {}: {}", value.source().begin.line, cause));
    }
    report.note({source.name, value.source().begin.line, "unknown_key", cause});
  }
  auto out = network{};
  out.name = table["name"].value_or(std::string{});
  out.zone = table["zone"].value_or(std::string{});
  out.url = table["url"].value_or(std::string{});
  auto const code = table["currency"].value_or(std::string{});
  if (out.name.empty() || out.zone.empty()) {
    whole.fail("name and zone are needed");
  }
  if (code.size() != 3 || !std::ranges::all_of(code, is_upper)) {
    whole.fail("currency is an ISO 4217 code like \"CNY\"");
  }
  std::ranges::copy(code, out.money.code.begin());
  if (table.contains("country")) {
    out.country = parse_country(table["country"].value_or(std::string{})).value_or("");
    if (out.country.empty()) whole.fail("country is an ISO 3166-1 code like \"DE\"");
  }
  return out;
}

}  // namespace

imported import_native(std::filesystem::path const& folder,
                       timetable const* previous,
                       import_options const& options,
                       import_progress const& progress) {
  auto const tell = [&](int percent, char const* what) {
    if (progress) {
      progress(percent, what);
    }
  };
  auto out = imported{};
  auto const files = table_folder{folder, out.report, options.encoding};
  auto const about = read_network(files.require("network.toml"), out.report);
  files.report_unknown(kNativeFiles);
  auto const formations =
      options.formations(options.mapping ? options.mapping : files.find("formations.toml"));
  for (auto const& defined : formations.classes()) {
    out.defined_classes.push_back(defined.code);
  }
  auto builder = timetable_builder{previous, formations, merge_rule::none};
  builder.set_name(about.name);
  builder.set_url(about.url.empty() && options.keeps_setup() ? previous->operator_url : about.url);
  if (options.keeps_setup()) {
    builder.keep_setup();
  }
  if (!about.country.empty()) {
    builder.set_country(about.country);
  }
  builder.set_money(about.money);
  builder.set_operator_zone(about.zone);
  tell(0, "stations");
  auto const stations =
      native_stations{files, previous, options.station_decisions, builder, out.report};
  read_native_routes(files, builder);
  auto tables = native_tables{files, previous, formations, out.report};
  tell(10, "services");
  tables.read_calendars(builder);
  tables.read_services();
  tell(20, "stops");
  tables.read_stops(stations);
  tell(60, "runs");
  tables.add_runs(builder, about.zone);
  out.schedule = builder.finish(out.report, options.today, options.presale_days);
  out.heirs = builder.heirs();
  out.schedule.transfers = read_native_transfers(files, out.schedule);
  out.report.fares_assumed =
      std::ranges::none_of(kPriceFiles, [&](std::string_view name) { return files.has_any(name); });
  tell(100, "done");
  return out;
}

}  // namespace chepiao
