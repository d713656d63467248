#pragma once

#include <array>
#include <atomic>
#include <cstdint>

#include "platform/http_server/server.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::api {

// Middleware that refuses requests before they cost anything, lowest priority first. It refuses all
// of a priority while the command queue has no room for it. When connections wait too long for an
// I/O thread it refuses a share that grows with the wait (seven in eight at twice the limit),
// because refusing all would leave the server idle. Payments are never shed here.
class load_shedder {
 public:
  load_shedder() = default;  // for a server without a command queue
  explicit load_shedder(pipeline& sales) : sales_{&sales} {}

  // Refusal: overloaded.
  http::handler wrap(urgency, http::handler next);

  // Turned away because connections waited, by urgency. Any thread.
  std::uint64_t turned_away(urgency u) const {
    return late_[static_cast<std::size_t>(u)].load(std::memory_order_relaxed);
  }

 private:
  bool is_shut(urgency, milliseconds lag);
  bool is_too_many(urgency, milliseconds lag);

  pipeline* sales_ = nullptr;
  std::array<std::atomic<std::uint64_t>, kUrgencies> asked_late_{};
  std::array<std::atomic<std::uint64_t>, kUrgencies> late_{};
};

}  // namespace chepiao::api
