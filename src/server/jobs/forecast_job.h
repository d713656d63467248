#pragma once

#include <filesystem>
#include <string>

#include "planning/catalog_versions/catalog_service.h"
#include "platform/base/instant.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao::app {

// The daily job that forecasts demand for the services that sell by bid prices, from their past
// sales, and activates a catalog version if the forecasts have changed. Returns a line about what
// it did. Slow; throws what went wrong.
std::string refresh_forecasts(catalog_service&,
                              catalog_snapshot const& in_effect,
                              std::filesystem::path const& data_folder,
                              instant now);

}  // namespace chepiao::app
