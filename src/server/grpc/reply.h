#pragma once

#include <cstdint>
#include <string>

#include "platform/http_server/server.h"
#include "server/grpc/metadata.h"
#include "server/grpc/schema.h"

namespace chepiao::api::rpc {

// The gRPC status codes in use, by their numbers in the protocol.
enum class status_code : std::uint8_t {
  ok = 0,
  invalid_argument = 3,
  deadline_exceeded = 4,
  not_found = 5,
  permission_denied = 7,
  resource_exhausted = 8,
  failed_precondition = 9,
  unimplemented = 12,
  internal = 13,
  unavailable = 14,
  unauthenticated = 16,
};

// The outcome of a unary call, ready to be sent.
struct reply {
  status_code status = status_code::ok;
  std::string message = {};  // serialized; only with ok
  std::string error_text = {};
  std::string error_details = {};  // a serialized google.rpc.Status
  metadata headers = {};
  metadata trailers = {};
};

// Converts a route's response to a message of `type`, or to a status if it is a problem. If the
// message is a oneof, 200 fills its first field and 201 its second. Throws if the body does not
// fit the type.
reply reply_of(schema const&, pb::Descriptor const* type, http::response const&);

// Converts problem details to a status with a chepiao.v1.Problem.
reply error_reply(schema const&, http::response const& problem);

}  // namespace chepiao::api::rpc
