#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/http_server/server.h"
#include "sales/read_model/live_feed.h"

namespace chepiao::api {

// Tells streams what changed: at once, but no stream more often than ten times a second. Changes in
// between become one event, which carries the counts of that moment.
class live_counts {
 public:
  explicit live_counts(live_feed&);
  ~live_counts();

  // Sends what `render` says now, and again after each change of the departure, as events
  // "availability" whose id is the journal position. Ends when the client is gone. False: too many
  // watchers already. `render` runs on a thread of this class.
  bool follow(departure_id,
              std::shared_ptr<http::event_stream>,
              std::function<std::string()> render);

  // Closes all streams, and any that follow later. Does not wait for that.
  void end_streams();

 private:
  struct flag;
  struct follower;
  struct mailbox;  // shared with watchers, which may be called while this goes away
  void send_changes();

  live_feed& feed_;
  std::shared_ptr<mailbox> mailbox_;
  std::once_flag started_;
  std::atomic<bool> has_ended_{false};
  std::vector<std::shared_ptr<follower>> followers_;  // of the worker only
};

}  // namespace chepiao::api
