#pragma once

#include <cstdint>
#include <memory>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/result.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Background worker that takes the order store's notices and booking steps to the host's queues,
// and to the inboxes and callbacks of those in charge. Each database stores how far it is with what
// it gets, so nothing is lost or repeated by a restart or a change of leader. It begins with what
// happens after its first start.
class disruption_feed {
 public:
  explicit disruption_feed(api::agency_cloud&);
  ~disruption_feed();  // stop()

  void start();  // after the pipeline and the task service
  void stop();

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

// Compensation that a late journey has earned, and that waits to be claimed.
struct due_compensation {
  order_id order;  // that has the journey's last ticket
  instant arrived{};
  minor_units due{};
  minor_units earned{};  // by the booking, including what was paid; each sum is announced once
};

// The journal does not know of these, so the caller repeats one until it succeeds. Blocks.
result<void> announce_compensation(api::agency_cloud&, due_compensation const&);

}  // namespace chepiao::agency
