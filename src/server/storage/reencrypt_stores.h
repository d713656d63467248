#pragma once

#include <filesystem>

namespace chepiao {
class identity;
class rng;
}  // namespace chepiao

namespace chepiao::app {

// Re-encrypts the stores that define a key with the newest rotated key. Call it before they
// are opened. It continues after an interruption, and reads one row of each column when there is
// nothing to do. Throws sql::error.
void reencrypt_stores(std::filesystem::path const& folder, identity const&, rng&);

}  // namespace chepiao::app
