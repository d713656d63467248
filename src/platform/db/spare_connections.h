#pragma once

#include <string>
#include <thread>
#include <vector>

#include "platform/db/postgres_connect.h"

namespace chepiao::postgres {

// Connections that are opened ahead, several at a time, for code that is about to open many in
// turn. While it exists, sessions of its URL take them. A process has at most one.
class spare_connections {
 public:
  spare_connections(std::string const& url, int count);
  ~spare_connections();  // closes those that were not taken
  spare_connections(spare_connections const&) = delete;
  spare_connections& operator=(spare_connections const&) = delete;

 private:
  std::vector<std::jthread> openers_;
};

// A spare connection if one is open or being opened, or else as open_handle().
connection_handle take_or_open_handle(std::string const& url, milliseconds timeout);

}  // namespace chepiao::postgres
