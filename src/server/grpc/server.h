#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "platform/http_server/server.h"

namespace chepiao::api::rpc {

struct server_options {
  std::string host = "127.0.0.1";
  std::uint16_t port = 0;  // 0: any free one
  std::optional<http::tls_files> tls = {};
  std::size_t calls_max = 4096;          // from their start until the route has answered
  milliseconds request_timeout{10'000};  // from the start of a call to its message
};

// The gRPC server. It serves the package chepiao.v1 by calling the routes of /api/v1 in process, so
// authentication, permissions, rate limits, auditing and idempotency are theirs. It also serves the
// standard health service, which follows GET /readyz, and server reflection.
class server {
 public:
  // Binds and serves. Throws std::runtime_error if the address or the TLS files are unusable.
  server(server_options const&, std::vector<http::route>);
  ~server();  // stop()

  std::uint16_t port() const;
  // Refuses new calls, waits up to `grace` for those in flight, and frees the port. No handler is
  // called after it has returned. Idempotent; not from a handler.
  void stop(milliseconds grace = milliseconds{10'000});

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::api::rpc
