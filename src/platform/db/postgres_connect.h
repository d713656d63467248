#pragma once

#include <memory>
#include <string>

#include "platform/base/instant.h"

struct pg_conn;

// The opening of a libpq connection.

namespace chepiao::postgres {

struct handle_closer {
  void operator()(pg_conn*) const;
};
using connection_handle = std::unique_ptr<pg_conn, handle_closer>;

// Connects to the first host of `url` that accepts writes. Throws connection_lost, whose message
// never holds the password.
connection_handle open_handle(std::string const& url, milliseconds timeout);

}  // namespace chepiao::postgres
