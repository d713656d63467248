#pragma once

#include "platform/http_server/server.h"

namespace chepiao::app {

// The console's page: one document that loads nothing from elsewhere.
http::handler watch_page();

}  // namespace chepiao::app
