#pragma once

#include <functional>
#include <optional>
#include <string>

#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/live_value.h"
#include "server/health/check.h"

namespace chepiao::health {

// Requests the URL once. `done` gets the cause of a failure, which does not quote the URL.
void send_heartbeat(outbound::caller&,
                    std::string url,
                    std::move_only_function<void(std::optional<std::string>)> done);

// Sender of a request a minute to a monitor, which raises the alarm when they stop.
class heartbeat {
 public:
  // An empty URL turns it off. The caller and the clock outlive it.
  heartbeat(live_value<std::string> url, outbound::caller& calls, clock const& time)
      : url_{std::move(url)}, calls_{calls}, time_{time} {}

  void send_if_due();                     // does not wait; one thread at a time
  std::optional<finding> status() const;  // any thread

 private:
  live_value<std::string> const url_;
  outbound::caller& calls_;
  clock const& time_;
  instant sent_at_;
  live_value<finding> const last_{
      finding{.is = level::ok, .summary = {"尚未发送", "Not sent yet"}, .is_conclusive = false}};
};

}  // namespace chepiao::health
