#pragma once

#include <condition_variable>
#include <expected>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <utility>

#include "platform/http_client/caller.h"

namespace chepiao::outbound {

// A blocking call. A stop does not wait for it, so the callback may run after the waiter has gone.
inline std::expected<answer, no_answer> send_and_wait(caller& client,
                                                      call request,
                                                      std::stop_token const& stop) {
  struct slot {
    std::mutex mutex;
    std::condition_variable_any filled;
    std::optional<std::expected<answer, no_answer>> outcome;
  };
  auto const shared = std::make_shared<slot>();
  client.send(std::move(request), [shared](std::expected<answer, no_answer> outcome) {
    auto const lock = std::lock_guard{shared->mutex};
    shared->outcome = std::move(outcome);
    shared->filled.notify_one();
  });
  auto lock = std::unique_lock{shared->mutex};
  shared->filled.wait(lock, stop, [&] { return shared->outcome.has_value(); });
  return std::move(shared->outcome).value_or(std::unexpected{no_answer::stopping});
}

}  // namespace chepiao::outbound
