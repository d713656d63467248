#pragma once

#include "platform/http_client/caller.h"
#include "platform/runtime/service_failures.h"
#include "retail/realtime/alert_board.h"
#include "retail/realtime/feed_poller.h"
#include "sales/pipeline/pipeline.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The GTFS Realtime feeds that the server follows. Thread: "realtime", if there are any.
class realtime_module final : public server_module {
 public:
  // Throws std::invalid_argument or unreadable_settings for unusable settings.
  realtime_module(module_environment const&, pipeline&, outbound::caller&, service_failures&);
  void start() override { poller_.start(); }
  void stop() override { poller_.stop(); }

  gtfs_rt::alert_board alerts;

 private:
  gtfs_rt::feed_poller poller_;
};

}  // namespace chepiao::app
