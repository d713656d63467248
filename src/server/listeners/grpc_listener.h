#pragma once

#include <memory>
#include <string>
#include <vector>

#include "platform/http_server/server.h"
#include "server/grpc/server.h"
#include "server/settings/commands.h"

namespace chepiao::app {

// The gRPC server of `--grpc`, started on the routes of the API; null without that flag. Stop it
// before what the routes refer to. Throws if it cannot listen.
std::unique_ptr<api::rpc::server> open_grpc(serve_arguments const&,
                                            std::vector<http::route> const& routes);

// Its line in the start-up message; empty for null.
std::string grpc_welcome_line(serve_arguments const&, api::rpc::server const*);

}  // namespace chepiao::app
