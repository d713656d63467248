#pragma once

#include "planning/catalog_drafts/timetable_fetcher.h"
#include "planning/realtime/alert_board.h"
#include "planning/realtime/feed_poller.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/service_failures.h"
#include "sales/pipeline/pipeline.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The GTFS Realtime feeds and the timetable that the server follows. Threads: "realtime" and
// "timetable", if there is something to fetch.
class realtime_module final : public server_module {
 public:
  // Throws std::invalid_argument or unreadable_settings for unusable settings.
  realtime_module(module_environment const&,
                  pipeline&,
                  draft_service&,
                  outbound::caller&,
                  outbound::caller& public_calls,
                  service_failures&);
  void start() override {
    poller_.start();
    fetcher_.start();
  }
  void stop() override {
    poller_.stop();
    fetcher_.stop();
  }

  gtfs_rt::alert_board alerts;

 private:
  gtfs_rt::feed_poller poller_;
  timetable_fetcher fetcher_;
};

}  // namespace chepiao::app
