#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "server/grpc/schema.h"

// The standard server reflection service, versions v1 and v1alpha. gRPC's own implementation only
// knows generated services, and only v1alpha.

namespace chepiao::api::rpc {

// The reflection method that a call's path names, or null.
pb::MethodDescriptor const* reflection_method(schema const&, std::string_view path);

// The serialized response to one serialized request; nothing if that is malformed.
std::optional<std::string> reflect(schema const&,
                                   pb::MethodDescriptor const&,
                                   std::string const& request);

}  // namespace chepiao::api::rpc
