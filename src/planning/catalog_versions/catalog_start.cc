#include "planning/catalog_versions/catalog_start.h"

#include <stdexcept>
#include <utility>

#include <fmt/format.h>

namespace chepiao {
namespace {

// The stored version under which the journal's last sale was made; 0 if it is not kept or not
// needed.
catalog_version last_sold_version(version_store const& store, journal_catalog const& journal) {
  if (journal.version == catalog_version{}) {
    return journal.undescribed.empty() ? catalog_version{} : upgraded_version(store);
  }
  auto const found = store.info(journal.version);
  return found && found->digest == journal.digest ? journal.version : catalog_version{};
}

}  // namespace

catalog_version upgraded_version(version_store const& store) {
  for (auto const& each : store.list()) {
    if (each.origin.source == version_source::upgrade) {
      return each.number;
    }
  }
  return {};
}

bool can_start(version_info const& current, journal_catalog const& journal) {
  return current.number > journal.version ||
         (current.number == journal.version && current.digest == journal.digest);
}

catalog_start plan_start(version_store const& store,
                         stored_version current,
                         journal_catalog journal) {
  auto const number = current.info.number;
  if (!can_start(current.info, journal)) {
    throw std::runtime_error{fmt::format(
        "catalog_version_missing: the journal names catalog version {}, which the data folder does "
        "not hold. Restore a backup, or import the timetable again "
        "(数据目录中没有日志所指的版本，请从备份恢复或重新导入时刻表)",
        std::to_underlying(journal.version))};
  }
  auto const last_sold = last_sold_version(store, journal);
  if (auto earlier = last_sold == number ? std::nullopt : store.load(last_sold)) {
    return {.journal = std::move(journal),
            .selling = *std::move(earlier),
            .pending = std::move(current)};
  }
  return {.journal = std::move(journal), .selling = std::move(current), .pending = std::nullopt};
}

}  // namespace chepiao
