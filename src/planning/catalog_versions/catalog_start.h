#pragma once

#include <optional>
#include <vector>

#include "planning/catalog_versions/version_info.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/ids.h"

namespace chepiao {

// The catalog version that a recovered journal names.
struct journal_catalog {
  catalog_version version{};  // 0: none
  digest256 digest{};
  // Only when it names none: the departures that release 0.1.0 sold without recording their routes.
  std::vector<departure_id> undescribed{};
};

// What a server does with the stored versions and its journal when it starts.
struct catalog_start {
  journal_catalog journal;
  // Sold from at first. If the journal does not name it, it describes the departures and is
  // activated.
  stored_version selling;
  std::optional<stored_version> pending;  // stored while the server was stopped; activated next
};

// The catalog that release 0.1.0 left, which describes its departures; 0 if none is kept.
catalog_version upgraded_version(version_store const&);

// Whether the store's current version is the journal's or a later one.
bool can_start(version_info const& current, journal_catalog const&);

// `current` is the store's current version, or an unstored one with number 0. Throws
// std::runtime_error unless can_start.
catalog_start plan_start(version_store const&, stored_version current, journal_catalog);

}  // namespace chepiao
