#pragma once

#include <string>
#include <vector>

#include "notify/push/kind.h"

namespace chepiao::channels {

// What must not be shown of a channel's settings, the longest first. Services like to repeat it in
// what they say. Of a URL: itself, and the parts that look like keys.
std::vector<std::string> secrets_in(kind const&, values const&);

// The text without them, in one line and not too long.
std::string without(std::vector<std::string> const& secrets, std::string text);

}  // namespace chepiao::channels
