#pragma once

#include <future>
#include <utility>

#include "platform/base/result.h"

namespace chepiao {

// Blocking adapter for a call that answers through a callback: `start` gets the callback. For pool
// threads only, never for a thread of the pipeline or of identity.
template <typename Value, typename Start>
result<Value> await_result(Start const& start) {
  auto promise = std::promise<result<Value>>{};
  auto future = promise.get_future();
  start([promise = std::move(promise)](result<Value> outcome) mutable {
    promise.set_value(std::move(outcome));
  });
  return future.get();
}

}  // namespace chepiao
