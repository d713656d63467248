#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include <grpcpp/generic/async_generic_service.h>

#include "platform/runtime/worker_pool.h"
#include "server/grpc/call_limit.h"
#include "server/grpc/methods.h"
#include "server/grpc/server.h"

// The gRPC service that runs each call through its HTTP route. gRPC's headers are slow to compile,
// so only server.cc includes this one.

namespace chepiao::api::rpc {

// What the calls of one server share. Outlives the server while a route holds a responder.
struct call_resources {
  call_resources(server_options const& options, std::vector<http::route> routes);

  static constexpr auto kReflectionStreamsMax = std::size_t{256};

  milliseconds const request_timeout;
  schema const types;
  method_table const methods;
  call_limit calls;
  call_limit reflection_streams{kReflectionStreamsMax};
  worker_pool encoders;  // keeps the conversion of responses off the journal's flush thread
};

// Runs a route. `done` gets its response, or a 500 if the route drops the request.
void run_route(routed_request, std::move_only_function<void(http::response)> done);

// Receives every call but those of the health service.
class call_dispatcher final : public grpc::CallbackGenericService {
 public:
  explicit call_dispatcher(std::shared_ptr<call_resources> shared) : shared_{std::move(shared)} {}

  grpc::ServerGenericBidiReactor* CreateReactor(grpc::GenericCallbackServerContext*) override;

 private:
  std::shared_ptr<call_resources> shared_;
};

}  // namespace chepiao::api::rpc
