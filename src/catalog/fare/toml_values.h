#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "catalog/fare/after_sale.h"
#include "platform/base/service_day.h"
#include "platform/text/toml_reader.h"

// Readers for the value types that fare and rule files share. Errors are those of the toml_reader.

namespace chepiao {

// 2026-11-22
std::optional<service_day> read_day(toml_reader const&, std::string_view key);
// "8d", "48h", "30min", "0h"
std::optional<lead_time> read_lead(toml_reader const&, std::string_view key);
// [{ from = 2026-02-02, until = 2026-03-13 }]
std::vector<day_range> read_periods(toml_reader const&, std::string_view key);
// { step = 50, mode = "half_up" }
rounding read_rounding(toml_reader const&, std::string_view key, rounding otherwise);

}  // namespace chepiao
