#pragma once

#include <filesystem>

namespace chepiao::app {

// The precondition of a key rotation in a cluster: the key file holds a key that is not in use yet,
// and every running node reports it. Does nothing for a folder that is not mounted. Throws
// storage_error and sql::error.
void require_new_key_on_all_nodes(std::filesystem::path const& folder);

}  // namespace chepiao::app
