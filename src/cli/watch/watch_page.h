#pragma once

#include <span>

#include "platform/http_server/static_files.h"

namespace chepiao::app {

// Handler for the console's page. Of the web build it serves only watch.html and the files that
// this entry imports according to Vite's manifest: nothing of the shop or the other consoles.
http::handler watch_page(std::span<http::asset const> web);

}  // namespace chepiao::app
