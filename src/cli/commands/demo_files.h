#pragma once

#include <span>

#include "platform/http_server/static_files.h"

namespace chepiao {

// Files of the demo networks in the native import format. Defined by cmake/embed.cmake.
std::span<http::asset const> demo_files();

}  // namespace chepiao
