#pragma once

#include "catalog/fare/after_sale.h"
#include "catalog/fare/toml_entry.h"

namespace chepiao {

// One [[set]] of rules.toml. Throws unusable_feed "bad_rules".
after_sale_rules read_after_sale_rules(toml_entry const& set);

}  // namespace chepiao
