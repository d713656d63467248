#include "server/wiring/store_sizes_module.h"

#include <algorithm>
#include <exception>
#include <optional>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/db/mount.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

// Measuring opens a connection for each store, which would delay the first sales after a takeover.
constexpr auto kFirstSizesAfter = seconds{2};

// Only these become labels, which leaves out the tables of SQLite itself.
bool is_declared_table(store_definition const& store, std::string_view table) {
  auto const has_it = [&](auto const& tables) { return std::ranges::count(tables, table) > 0; };
  return has_it(store.expiring) ||
         std::ranges::any_of(store.exempt, has_it, &exempt_tables::tables);
}

// Nothing if it is not a database, or does not exist.
std::optional<store_size> size_of_store(std::filesystem::path const& folder,
                                        store_definition const& store) {
  auto const file = folder / store.name;
  auto const is_mounted = postgres::find_store(file).has_value();
  if (!is_mounted && !std::filesystem::exists(file)) {
    return std::nullopt;
  }
  // A journal's writer locks its file, and a read model's may replace it.
  if (!is_mounted && (store.kind == store_kind::journal || store.kind == store_kind::read_model)) {
    return store_size{.total = database_file_bytes(file), .tables = {}};
  }
  if (!is_mounted && !is_database(store)) {
    return std::nullopt;
  }
  auto size = measure_store(file);
  std::erase_if(size.tables,
                [&](auto const& each) { return !is_declared_table(store, each.first); });
  return size;
}

}  // namespace

void store_sizes_module::start() {
  if (env_.overrides.with_timers) {
    runner_.start([this, is_first = true]() mutable -> milliseconds {
      if (std::exchange(is_first, false)) {
        return kFirstSizesAfter;
      }
      measure();
      return milliseconds::max();
    });
  }
}

// A store that cannot be measured keeps its last figures.
void store_sizes_module::measure() {
  for (auto const& store : all_stores()) {
    try {
      if (auto size = size_of_store(env_.config.folder, store)) {
        auto const lock = std::lock_guard{mutex_};
        sizes_[std::string{store.name}] = *std::move(size);
      }
    } catch (std::exception const& e) {
      spdlog::warn("the size of {} cannot be measured: {}", store.name, e.what());
      if (postgres::find_mount(env_.config.folder)) {
        return;  // each further store could wait as long, and delay a shutdown
      }
    }
  }
}

void store_sizes_module::add_metrics(telemetry::metric_list& list) const {
  auto stores = telemetry::metric_list::series{};
  auto tables = prometheus::MetricFamily{
      .name = "chepiao_table_size_bytes",
      .help = "Size of a table with its indexes. On SQLite, an estimate above 4 MiB.",
      .type = prometheus::MetricType::Gauge,
      .metric = {}};
  auto const lock = std::lock_guard{mutex_};
  for (auto const& [store, size] : sizes_) {
    stores.emplace_back(store, static_cast<double>(size.total));
    for (auto const& [table, bytes] : size.tables) {
      auto& sample = tables.metric.emplace_back();
      sample.label = {{"store", store}, {"table", table}};
      sample.gauge.value = static_cast<double>(bytes);
    }
  }
  list.gauge("chepiao_store_size_bytes",
             "Size of a database, journal or read model, measured every 15 minutes.", "store",
             stores);
  list.family(std::move(tables));
}

}  // namespace chepiao::app
