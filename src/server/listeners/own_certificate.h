#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "platform/http_server/server.h"

namespace chepiao::app {

// A certificate that vouches for itself, for these names and 127.0.0.1: `stem`.pem and `stem`.key,
// made when there is none that is good for another month. Clients have to be told to trust it.
// Throws std::runtime_error, std::system_error.
http::tls_files own_certificate(std::filesystem::path const& stem,
                                std::vector<std::string> const& names);

}  // namespace chepiao::app
