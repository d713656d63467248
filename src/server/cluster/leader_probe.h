#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>
#include <string>

#include "platform/http_proxy/forwarder.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::app {

// A health check of the leader, for a follower that does not hear from the database. It tells
// whether that follower can still forward. Threads: "probe", and the forwarder's.
class leader_probe {
 public:
  // `silence` is the time since the database last answered. Both functions are for any thread.
  leader_probe(digest256 const& peer_key,
               std::function<std::optional<std::string>()> leader,
               std::function<milliseconds()> silence);

  void start();
  void stop() { thread_.stop(); }

  // Neither the database nor the leader has answered for some seconds. Any thread.
  bool is_isolated() const;

 private:
  std::function<milliseconds()> const silence_;
  std::atomic<std::chrono::steady_clock::time_point> answered_at_{};
  http::forwarder forwarder_;
  bell_thread thread_{"probe"};
};

}  // namespace chepiao::app
