#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace chepiao {

// What identifies an entity within its collection: a station's code, or a fare's stations, class
// and kind. Optional parts are empty.
using entity_key = std::vector<std::string>;

// The key as one segment of a path: its parts joined by commas, without empty ones at the end. The
// characters that a segment cannot hold are written as ~2F, because the server refuses %2F.
std::string key_text(entity_key const&);

// Nothing when the text has more than `parts` parts.
std::optional<entity_key> parse_key(std::string_view, std::size_t parts);

}  // namespace chepiao
