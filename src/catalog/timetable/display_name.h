#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// A name as it is stored and shown: in Unicode's composed form (NFC), with each run of white space
// and control characters as one space, and none at the ends.
std::string display_name(std::string_view);

}  // namespace chepiao
