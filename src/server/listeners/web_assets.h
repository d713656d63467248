#pragma once

#include <span>

#include "platform/http_server/static_files.h"

namespace chepiao {

// Files of the built web application, sorted by path. Defined by cmake/embed.cmake.
std::span<http::asset const> embedded_assets();

}  // namespace chepiao
