#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "platform/http_server/server.h"
#include "server/listeners/monitoring.h"
#include "server/settings/commands.h"
#include "server/wiring/routes.h"

namespace chepiao::app {

using route_middleware = std::function<std::vector<http::route>(std::vector<http::route>)>;

// The server for existing 12306 clients, started; null when there is to be none. `api` are the
// routes of the API. Throws as http::server.
std::unique_ptr<http::server> open_wire12306(serve_arguments const&,
                                             std::filesystem::path const& data_folder,
                                             server&,
                                             std::vector<http::route> const& api,
                                                                                          monitoring&,
                                             route_middleware const& outermost);

}  // namespace chepiao::app
