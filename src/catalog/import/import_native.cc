#include <algorithm>
#include <utility>

#include "catalog/feed/catalog_toml.h"
#include "catalog/import/import.h"
#include "catalog/import/native_tables.h"
#include "catalog/timetable/builder.h"
#include "platform/text/ascii.h"

namespace chepiao {
namespace {

struct network {
  std::string name;
  currency money;
  std::string zone;
};

network read_network(std::filesystem::path const& file) {
  if (!std::filesystem::is_regular_file(file)) {
    throw unusable_feed{"not_found", "there is no " + file.string()};
  }
  auto source = catalog_toml("network.toml", "bad_network");
  source.dialect = {};
  auto const table = source.load(file);
  auto const whole = toml_reader{source, table};
  auto out = network{};
  out.name = table["name"].value_or(std::string{});
  out.zone = table["zone"].value_or(std::string{});
  auto const code = table["currency"].value_or(std::string{});
  if (out.name.empty() || out.zone.empty()) {
    whole.fail("name and zone are needed");
  }
  if (code.size() != 3 || !std::ranges::all_of(code, is_upper)) {
    whole.fail("currency is an ISO 4217 code like \"CNY\"");
  }
  std::ranges::copy(code, out.money.code.begin());
  return out;
}

formation_catalog formations_for(std::filesystem::path const& folder,
                                 import_options const& options) {
  if (options.mapping) {
    return formation_catalog::load(options.mapping);
  }
  auto const own = folder / "formations.toml";
  return std::filesystem::exists(own) ? formation_catalog::load(own)
                                      : formation_catalog::built_in();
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
  auto const about = read_network(folder / "network.toml");
  auto out = imported{};
  auto builder = timetable_builder{previous, formations_for(folder, options), merge_rule::none};
  builder.set_name(about.name);
  builder.set_money(about.money);
  builder.set_operator_zone(about.zone);
  auto tables = native_tables{folder, builder.zone(about.zone), builder, out.report};
  tell(0, "stations");
  tables.read_stations();
  tell(10, "services");
  tables.read_services();
  tell(20, "stops");
  tables.read_stops();
  tell(60, "runs");
  tables.add_runs();
  out.schedule = builder.finish(out.report, options.today, options.presale_days);
  auto const has = [&](char const* name) { return std::filesystem::exists(folder / name); };
  out.report.fares_assumed = !has("rates.csv") && !has("fares.csv");
  tell(100, "done");
  return out;
}

}  // namespace chepiao
