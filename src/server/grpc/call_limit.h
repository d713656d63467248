#pragma once

#include <condition_variable>
#include <cstddef>
#include <mutex>

#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao::api::rpc {

// A bound on the calls in flight, which a shutdown can wait on. Any thread.
class call_limit {
 public:
  explicit call_limit(std::size_t most) : most_{most} {}

  // Refuses with `overloaded`, or with `stopping` after close(). Otherwise call release() once.
  result<void> acquire();
  void release();
  // Admits no more, and waits up to `grace` for the releases.
  void close(milliseconds grace);

 private:
  std::size_t const most_;
  std::mutex mutex_;
  std::condition_variable idle_;
  std::size_t count_ = 0;
  bool is_closed_ = false;
};

}  // namespace chepiao::api::rpc
