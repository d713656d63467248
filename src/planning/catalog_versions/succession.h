#pragma once

#include <vector>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_versions/catalog_problem.h"
#include "platform/base/instant.h"

// What a catalog version must keep of the one before it: every id, because the journal and the
// stores refer to them, and the after-sale rule sets under which tickets were sold.

namespace chepiao {

// What keeps `next` from following `previous`, its text_problems included.
std::vector<catalog_problem> succession_problems(catalog_bundle const& previous,
                                                 catalog_bundle const& next,
                                                 instant now);

// The content of an earlier version, made able to follow `in_force`. What was added since keeps its
// id: stations are deleted, services withdrawn, and classes stay. If a rule set has come into force
// since, the rules in force stay.
catalog_bundle rolled_back(catalog_bundle earlier, catalog_bundle const& in_force, instant now);

}  // namespace chepiao
