#pragma once

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/instant.h"
#include "server/event_schema/public_event.h"

namespace chepiao::event_stream {

struct webhook_endpoint {
  std::string name;
  std::string url;                           // may hold a token: never log it
  std::vector<std::vector<std::byte>> keys;  // each signs every request
  std::vector<topic> topics;
  std::size_t batch_size = 100;
  seconds timeout{15};
};

// Reads the file of `serve --webhooks`. Throws std::invalid_argument with the code
// invalid_webhook_settings; its message quotes no URL and no secret.
std::vector<webhook_endpoint> read_webhook_endpoints(std::filesystem::path const&);

}  // namespace chepiao::event_stream
