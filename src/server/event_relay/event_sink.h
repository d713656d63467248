#pragma once

#include <cstddef>
#include <expected>
#include <span>
#include <stop_token>
#include <string>

#include "platform/base/instant.h"
#include "server/event_schema/public_event.h"

namespace chepiao::event_stream {

struct delivery_failure {
  std::string message;         // for the operator; it holds no secret and no URL
  milliseconds retry_after{};  // the least wait that the receiver asked for
};

// A destination of events. One thread at a time.
class event_sink {
 public:
  virtual ~event_sink() = default;

  virtual bool wants(topic) const { return true; }

  // Sends events from the front, in order, and returns how many the receiver acknowledged: at least
  // one. After a failure any of them may have arrived. Blocks, but returns soon after a stop.
  virtual std::expected<std::size_t, delivery_failure> deliver(std::span<public_event const>,
                                                               std::stop_token const&) = 0;

  // Tests the destination without sending an event.
  virtual std::expected<void, delivery_failure> check() = 0;
};

}  // namespace chepiao::event_stream
