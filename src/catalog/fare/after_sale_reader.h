#pragma once

#include "catalog/fare/after_sale.h"
#include "platform/text/toml_reader.h"

namespace chepiao {

// One [[set]] of rules.toml. Throws unusable_feed "bad_rules".
after_sale_rules read_after_sale_rules(toml_reader const& set);

}  // namespace chepiao
