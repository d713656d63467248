#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string_view>

#include "identity/abuse/rate_limits.h"
#include "platform/base/instant.h"
#include "platform/base/rng.h"

namespace chepiao::api::cloud {

// How often each API key may ask: a bucket that holds a minute's calls and fills steadily. Only
// keys that there are have one, and only calls that are believed take from it. Any thread.
class call_quota {
 public:
  explicit call_quota(rng&);

  bool take(std::uint64_t api_config, std::int64_t per_minute, instant now);
  // Of a call that is not believed; false: there were too many from that address.
  bool take_in_vain(std::string_view peer, instant now);

 private:
  struct bucket {
    std::int64_t level = 0;  // in calls times the milliseconds of a minute
    instant at{};
  };
  std::mutex mutex_;
  std::map<std::uint64_t, bucket> buckets_;
  rate_limits strangers_;
};

}  // namespace chepiao::api::cloud
