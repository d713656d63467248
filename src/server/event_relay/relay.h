#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "back_office/reporting/reporting_store.h"
#include "platform/base/clock.h"
#include "platform/runtime/backoff.h"
#include "server/event_relay/cursor_store.h"
#include "server/event_relay/event_sink.h"

namespace chepiao::event_stream {

struct destination {
  std::string name;  // of its cursor, and in metrics: "kafka", "webhook:crm"
  std::unique_ptr<event_sink> sink;
  backoff_schedule retries;
};

struct relay_metrics {
  std::string destination;
  std::uint64_t delivered_seq = 0;
  std::uint64_t lag_rows = 0;
  milliseconds lag{};           // the age of the oldest row that is not delivered
  std::uint64_t delivered = 0;  // events, since the start
  std::uint64_t failures = 0;
  std::string failure;  // of the last attempt; empty if it succeeded
};

// Delivers the journal's events to one destination, in order and at least once.
//
// Its thread reads the journal by a cursor and holds one chunk at a time, so an outage of any
// length costs no memory and no sale waits for it. The cursor moves only after delivery.
class relay {
 public:
  struct dependencies {
    cursor_store& cursors;
    journal_source source;
    std::function<std::vector<public_event>(journal::row const&)> events_of;
    clock const& time;
  };

  relay(destination, dependencies);  // throws sql::error
  ~relay();                          // stop()

  void start();  // once the source can be read
  void stop();   // does not wait for the destination

  // Makes `seq` the next row to deliver, durably. Any thread; blocks. Throws std::out_of_range
  // unless it is from 1 to one past the journal's end.
  void replay_from(std::uint64_t seq);

  std::string const& name() const;
  relay_metrics metrics() const;  // any thread

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao::event_stream
