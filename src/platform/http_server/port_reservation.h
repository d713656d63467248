#pragma once

#include <memory>

#include "platform/http_server/server.h"

namespace chepiao::http {

// Proof that a server with these options could start: it loads the certificate, and holds the port
// without listening, so that connections are refused and no other program can take it.
class port_reservation {
 public:
  // Throws std::system_error, as server::start() would.
  explicit port_reservation(server_options const&);
  ~port_reservation();
  port_reservation(port_reservation const&) = delete;
  port_reservation& operator=(port_reservation const&) = delete;

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::http
