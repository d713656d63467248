#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "planning/catalog_drafts/draft.h"

// A draft as the JSON text in which it is stored.

namespace chepiao {

std::string encode_draft(draft const&);
// Throws std::exception for a text that is damaged or of a later release.
draft decode_draft(std::string_view);

}  // namespace chepiao
