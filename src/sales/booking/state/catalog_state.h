#pragma once

#include <cstdint>
#include <set>

#include "platform/base/ids.h"
#include "sales/event/catalog_version.h"

namespace chepiao {

// The catalog version in force, as the journal has it. Part of the fold.
struct catalog_state {
  catalog_version version{};
  digest256 digest{};
  conflict_policy on_conflict{};
  bool is_following = false;  // between catalog_activated and catalog_followed
  // While following: the slots of the orders that have had their one notice of this version.
  std::set<std::uint32_t> notified{};
};

}  // namespace chepiao
