#pragma once

#include <filesystem>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// The departures that have no route in the order store, which must be open. Throws sql::error.
std::vector<departure_id> routeless_departures(std::filesystem::path const& data_folder);

}  // namespace chepiao
