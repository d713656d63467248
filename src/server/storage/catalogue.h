#pragma once

#include <filesystem>
#include <optional>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/version_store.h"
#include "platform/base/io.h"

// The current catalog version of a data folder. All functions throw corrupt_bytes when it is
// damaged.

namespace chepiao::app {

// Temporary files of imports, in the data folder. A server empties it when it starts.
inline constexpr auto kScratchFolder = "scratch";

// Nothing before the first version.
std::optional<catalog_bundle> load_catalogue(io&, std::filesystem::path const& data_folder);

// Before the first version: an empty network with the number 0.
stored_version current_version(version_store const&);

// What a server was configured with, beside the snapshot that it opens with. It lasts for the whole
// run, so it holds none of the version's large parts.
struct stored_catalog {
  stored_catalog(stored_version, catalog_overrides);

  // The version again, with the large parts of the snapshot's content.
  stored_version version_with(catalog_bundle const& in_effect) const;

  catalog_overrides overrides;

 private:
  stored_version version_;
};

}  // namespace chepiao::app
