#pragma once

#include <memory>
#include <string>

#include "notify/outbox/delivery_queue.h"
#include "notify/outbox/sms.h"
#include "platform/runtime/live_value.h"
#include "platform/runtime/peer_limit.h"

namespace chepiao::outbound {

// The outbox's transport for text messages. Each costs money and no provider's call is idempotent,
// so it bounds how often one is repeated, and how many one number gets. Any thread.
class sms_dispatch {
 public:
  explicit sms_dispatch(clock const& time) : time_{time} {}

  // `last_response` is what the previous attempt recorded.
  delivery route(letter, std::string sender, std::string const& last_response);

  live_value<std::shared_ptr<sms_service const>> const service{};  // null: none is set up

 private:
  clock const& time_;
  peer_limit per_number_{{.burst = 30, .interval = std::chrono::hours{1}}};
};

}  // namespace chepiao::outbound
