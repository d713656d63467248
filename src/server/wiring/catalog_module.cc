#include "server/wiring/catalog_module.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "planning/catalog_versions/catalog_start.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "sales/read_model/routeless_departures.h"
#include "server/storage/catalogue.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

stored_version opening_version(module_environment const& env, version_store const& store) {
  auto const in_effect = env.catalog.current()->content;
  if (env.config.stored != nullptr) {
    return env.config.stored->version_with(in_effect);
  }
  return store.load(store.current()).value_or(stored_version{.info = {}, .content = in_effect});
}

// The order store also knows those whose journal rows are damaged, which a snapshot may cover.
std::vector<departure_id> undescribed_in(std::filesystem::path const& folder,
                                         pipeline const& sales) {
  auto ids = sales.departures_without_route();
  std::ranges::copy(routeless_departures(folder), std::back_inserter(ids));
  std::ranges::sort(ids);
  ids.erase(std::ranges::unique(ids).begin(), ids.end());
  return ids;
}

}  // namespace

catalog_module::catalog_module(module_environment const& env, pipeline& sales)
    : overrides_{env.config.stored != nullptr ? env.config.stored->overrides : catalog_overrides{}},
      store_{env.files, env.config.folder},
      service{{.store = store_,
               .overrides = overrides_,
               .sales = sales,
               .live = env.catalog,
               .time = env.time,
               .around_change = std::bind_front(replace_catalogue, env.config.folder)},
              prepare_start(env, sales)} {}

catalog_start catalog_module::prepare_start(module_environment const& env, pipeline& sales) const {
  std::filesystem::remove_all(env.config.folder / kScratchFolder);
  auto current = opening_version(env, store_);
  auto journal = journal_catalog{.version = sales.recovered().catalog,
                                 .digest = sales.recovered().catalog_digest};
  if (journal.version == catalog_version{} && current.info.number != catalog_version{}) {
    journal.undescribed = undescribed_in(env.config.folder, sales);
  }
  auto plan = plan_start(store_, std::move(current), std::move(journal));
  auto const& selling = plan.selling.info;
  if (selling.number != env.catalog.current()->version) {
    env.catalog.prepare(
        build_snapshot(plan.selling.content, selling.number, selling.digest, overrides_))();
  }
  sales.use_catalog(env.catalog.current());
  if (auto const names = overrides_.names(); !names.empty()) {
    spdlog::info("flags and files take precedence over the catalog version for: {}",
                 fmt::join(names, ", "));
  }
  return plan;
}

}  // namespace chepiao::app
