#pragma once

#include <span>

#include "platform/http_server/static_files.h"

namespace chepiao::app {

// The files of the web build that the server serves. The page of `chepiao watch` is left out: its
// API is not here, and it would take the shop's route /watch.
std::span<http::asset const> server_assets();

}  // namespace chepiao::app
