#pragma once

#include <filesystem>
#include <string>

namespace chepiao::app {

// The flags of the gRPC listener.
struct grpc_settings {
  std::string listen;                 // HOST:PORT; empty: no gRPC
  std::filesystem::path certificate;  // with its key; empty: those of the HTTP listener, if any
  std::filesystem::path key;
};

}  // namespace chepiao::app
