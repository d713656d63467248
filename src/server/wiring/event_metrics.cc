#include "server/wiring/event_metrics.h"

#include <chrono>

namespace chepiao::app {

telemetry::metric_source event_metrics(events_module const& events) {
  return [&events](telemetry::metric_list& list) {
    if (events.relays().empty()) {
      return;
    }
    auto rows = telemetry::metric_list::series{};
    auto age = telemetry::metric_list::series{};
    auto delivered = telemetry::metric_list::series{};
    auto failures = telemetry::metric_list::series{};
    for (auto const& each : events.metrics()) {
      rows.emplace_back(each.destination, static_cast<double>(each.lag_rows));
      age.emplace_back(each.destination, std::chrono::duration<double>{each.lag}.count());
      delivered.emplace_back(each.destination, static_cast<double>(each.delivered));
      failures.emplace_back(each.destination, static_cast<double>(each.failures));
    }
    list.gauge("chepiao_event_relay_lag_rows", "Journal rows whose events are not delivered yet.",
               "destination", rows);
    list.gauge("chepiao_event_relay_lag_seconds",
               "Age of the oldest journal row that is not delivered yet.", "destination", age);
    list.counter("chepiao_event_relay_delivered_total", "Events that the destination acknowledged.",
                 "destination", delivered);
    list.counter("chepiao_event_relay_failures_total", "Failed attempts to deliver events.",
                 "destination", failures);
  };
}

}  // namespace chepiao::app
