#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>

#include "platform/base/instant.h"
#include "platform/http_client/caller.h"
#include "platform/runtime/backoff.h"
#include "server/telemetry/otlp_json.h"
#include "server/telemetry/span.h"

namespace chepiao::telemetry {

struct exporter_options {
  std::string url;  // the full endpoint, ending in /v1/traces
  otlp_resource resource = {};
  std::size_t queue_max = 8192;
  std::size_t batch_max = 1024;
  milliseconds interval{1'000};  // the longest that a span waits for its batch to fill
  backoff_schedule retries = backoff_schedule::exponential(seconds{1}, 2, seconds{30});
  milliseconds stop_timeout{2'000};
};

struct exporter_counts {
  std::uint64_t exported = 0;
  std::uint64_t dropped = 0;
};

// Sends spans to an OTLP/HTTP collector in batches, from its own thread. While the collector is
// away it retries one batch, and drops the spans that do not fit its queue. Any thread.
class span_exporter {
 public:
  span_exporter(exporter_options, outbound::caller&);  // which outlives it
  // Tries to send what is queued, for `stop_timeout` at most.
  ~span_exporter();
  span_exporter(span_exporter const&) = delete;
  span_exporter& operator=(span_exporter const&) = delete;

  void add(span);  // never waits for the network
  exporter_counts counts() const;

 private:
  struct state;

  std::shared_ptr<state> state_;  // shared with the call in flight, which may end after us
  std::thread thread_;
};

}  // namespace chepiao::telemetry
