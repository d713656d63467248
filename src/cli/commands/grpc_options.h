#pragma once

#include "server/settings/grpc_settings.h"

namespace CLI {
class App;
}

namespace chepiao::app {

// Declares the gRPC flags of `serve`.
void add_grpc(CLI::App& command, grpc_settings&);

}  // namespace chepiao::app
