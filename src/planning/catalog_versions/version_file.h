#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "planning/catalog_versions/version_info.h"

// version.json: the metadata of a stored version, with a checksum.

namespace chepiao {

std::string encode_version_file(version_info const&);

// Nothing when it is damaged.
std::optional<version_info> decode_version_file(std::string_view);

}  // namespace chepiao
