#pragma once

#include <future>
#include <utility>
#include <vector>

#include "notify/outbox/outbox.h"

namespace chepiao::outbound {

// Queues the messages so that they share a flush, and blocks until each is durable or refused.
inline std::vector<result<void>> post_together(outbox& box, std::vector<letter> messages) {
  auto posted = std::vector<std::future<result<void>>>{};
  for (auto& each : messages) {
    auto promise = std::promise<result<void>>{};
    posted.push_back(promise.get_future());
    box.post(std::move(each), [done = std::move(promise)](result<void> outcome) mutable {
      done.set_value(std::move(outcome));
    });
  }
  auto out = std::vector<result<void>>{};
  out.reserve(posted.size());
  for (auto& each : posted) {
    out.push_back(each.get());
  }
  return out;
}

}  // namespace chepiao::outbound
