#pragma once

#include <optional>
#include <string_view>

#include "catalog/fare/fare_trace.h"

// What the price tester and the fare matrix share.

namespace chepiao::api::console {

// The running service with this key, else the first with this train number; null if there is none.
service const* service_to_price(timetable const&, std::string_view key_or_number);

// "fare", "area", "band" or "rate".
std::string_view fare_source_name(fare_trace const&);

}  // namespace chepiao::api::console
