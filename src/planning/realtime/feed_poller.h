#pragma once

#include <atomic>
#include <cstddef>
#include <expected>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planning/realtime/alert_board.h"
#include "planning/realtime/feed_follower.h"
#include "platform/base/clock.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/service_failures.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao {
class catalog_service;
}

namespace chepiao::gtfs_rt {

struct poller_options {
  std::vector<std::string> urls;  // they may hold secrets, like the headers
  std::vector<std::pair<std::string, std::string>> headers;
  seconds interval{};
  std::optional<seconds> cancel_after;  // as in feed_follower
};

// Fetches realtime feeds at intervals and applies them. What fails is recorded and tried again with
// the next fetch. Thread: "realtime".
class feed_poller {
 public:
  static constexpr auto kServiceName = std::string_view{"gtfs_realtime"};

  struct dependencies {
    live_catalog const& catalog;
    catalog_service& versions;
    pipeline& sales;
    outbound::caller& calls;
    alert_board& alerts;
    service_failures& failures;
    clock const& time;
  };
  feed_poller(poller_options, dependencies);
  ~feed_poller();  // stop()

  void start();
  void stop();

 private:
  struct source {
    std::string url;
    instant due{};
    bool is_fetching = false;
    bool is_working = false;          // its last answer was applied without a failure
    std::optional<instant> latest{};  // the newest timestamp seen that was not in the future
  };
  struct mailbox;  // shared with callbacks, which may run after this is gone
  using fetched = std::expected<outbound::answer, outbound::no_answer>;

  milliseconds work();
  void fetch(std::size_t feed);
  void take(std::size_t feed, fetched const&);
  void apply(std::size_t feed, FeedMessage const&, feed_follower::reading);
  void add_trips(std::size_t feed, std::vector<extra_departure>, unplanned_stops const&);
  void submit(std::size_t feed, std::vector<command_body> const&);
  void fail(std::size_t feed, std::string_view operation, failure_reason, std::string_view what);

  poller_options options_;
  dependencies with_;
  std::vector<source> sources_;
  feed_follower follower_{options_.cancel_after, options_.urls.size()};
  shared_catalog indexed_;  // what `ids_` refers to
  std::optional<feed_ids> ids_;
  std::atomic<bool> is_stopping_ = false;
  std::shared_ptr<mailbox> mailbox_;
};

}  // namespace chepiao::gtfs_rt
