#pragma once

#include <filesystem>

namespace chepiao {
struct key_ring;
}

namespace chepiao::app {

// Creates or upgrades every database of a folder, mounted or not, without starting a server.
// Journals and read models are left alone. Throws what open_database throws, and std::runtime_error
// for a damaged audit log or a store of another key.
void upgrade_databases(std::filesystem::path const& folder, key_ring const&);

}  // namespace chepiao::app
