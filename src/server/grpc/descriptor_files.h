#pragma once

#include <span>

#include "platform/http_server/static_files.h"

namespace chepiao {

// One file: the FileDescriptorSet of proto/chepiao/v1 and of the standard health and reflection
// services. Defined by cmake/grpc.cmake.
std::span<http::asset const> grpc_descriptor_files();

}  // namespace chepiao
