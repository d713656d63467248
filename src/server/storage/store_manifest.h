#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace chepiao::app {

inline constexpr auto kManifestFile = "stores.json";

// The record of which stores belong to a data folder, kept in DIR/stores.json.
struct store_manifest {
  std::int32_t folder_id = 0;  // random and positive
  // Fingerprints by store name. An empty one: the store must exist, but no server has opened it
  // since it was listed.
  std::map<std::string, std::string, std::less<>> stores;

  friend bool operator==(store_manifest const&, store_manifest const&) = default;
};

// Nothing if the file does not exist. Throws corrupt_bytes, std::system_error.
std::optional<store_manifest> read_manifest(std::filesystem::path const& folder);

// Atomic and durable. Throws std::system_error.
void write_manifest(std::filesystem::path const& folder, store_manifest const&);

}  // namespace chepiao::app
