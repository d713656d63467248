#include "server/wiring/sales_modules.h"

#include <string>

#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "platform/base/large_file.h"
#include "platform/db/open_database.h"

namespace chepiao::app {
namespace {

// A store that cannot be read, or that is ahead of a restored journal, is rebuilt.
std::unique_ptr<order_store> open_order_store(std::filesystem::path const& folder,
                                              std::uint64_t journal_end) {
  auto reason = std::string{"it is ahead of the journal"};
  try {
    auto store = std::make_unique<order_store>(folder);
    if (store->applied_seq() <= journal_end) {
      return store;
    }
  } catch (unusable_database const& e) {
    reason = e.what();
  } catch (sql::error const& e) {
    if (e.primary_code() != SQLITE_CORRUPT && e.primary_code() != SQLITE_NOTADB) {
      throw;
    }
    reason = e.what();
  }
  spdlog::warn("rebuilding the order store from the journal: {}", reason);
  order_store::erase_files(folder);
  return std::make_unique<order_store>(folder);
}

pipeline_options with_limits(pipeline_options options, sale_limits const& limits) {
  options.limits = limits;
  return options;
}

}  // namespace

sales_module::sales_module(module_environment const& env, journal::log& log)
    : sales_module{env, log, *env.catalog.current()} {}

sales_module::sales_module(module_environment const& env,
                           journal::log& log,
                           catalog_snapshot const& first)
    : writer{{.schedule = first.content.schedule,
              .prices = first.content.prices,
              .rules = first.content.rules,
              .log = log,
              .time = env.time,
              .files = local_files(),
              .snapshot_folder = (env.config.folder / "snapshots").string(),
              .quotas = first.quotas,
              .warm_state = env.config.take_warm_state ? env.config.take_warm_state() : nullptr},
             with_limits(env.config.sales, first.limits)} {}

read_model_module::read_model_module(module_environment const& env, std::uint64_t journal_end)
    : orders{open_order_store(env.config.folder, journal_end)}, projection{*orders} {}

}  // namespace chepiao::app
