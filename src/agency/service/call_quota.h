#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string_view>

#include "identity/abuse/rate_limits.h"
#include "platform/base/instant.h"
#include "platform/base/rng.h"
#include "platform/runtime/token_bucket.h"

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
  // The quota can change at any time and need not divide a minute, so each bucket has its own
  // clock, which advances by `per_minute` ticks a millisecond.
  struct bucket {
    token_bucket tokens{};
    std::int64_t capacity = 0;
    std::int64_t ticks = 0;
    instant at{};
  };
  std::mutex mutex_;
  std::map<std::uint64_t, bucket> buckets_;
  rate_limits strangers_;
};

}  // namespace chepiao::api::cloud
