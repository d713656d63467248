#pragma once

#include <filesystem>
#include <string>

namespace chepiao {

// A file of rules, up to 1 MiB. Throws unusable_feed with this code when it is larger.
std::string whole_text(std::filesystem::path const&, std::string const& code);

}  // namespace chepiao
