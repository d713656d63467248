#pragma once

#include <cstdint>
#include <filesystem>

#include "platform/base/io.h"

namespace chepiao {

// The number of the key that opens the key ring beside `key_file`; 0 before the first rotation. The
// file may hold newer keys that are not in use yet. Throws corrupt_bytes, std::system_error.
std::uint32_t generation_in_use(io&, std::filesystem::path const& key_file);

}  // namespace chepiao
