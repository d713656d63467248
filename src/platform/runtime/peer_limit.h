#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "platform/runtime/lru_table.h"
#include "platform/runtime/token_bucket.h"

namespace chepiao {

// How often each peer may do something dear: `burst` times at once, then once per `interval`. Any
// thread.
class peer_limit {
 public:
  struct settings {
    std::int64_t burst = 50;
    milliseconds interval{1000};
    std::size_t peers_max = 65'536;  // beyond: the one that came longest ago is forgotten
  };
  explicit peer_limit(settings);

  // True when the peer may go ahead; it is counted then.
  bool admit(std::string_view peer, instant now);

 private:
  settings const settings_;
  std::mutex mutex_;
  lru_table<std::string, token_bucket> peers_;
};

}  // namespace chepiao
