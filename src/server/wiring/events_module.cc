#include "server/wiring/events_module.h"

#include <utility>

#include "server/settings/event_destinations.h"
#include "server/wiring/pipeline_journal.h"

namespace chepiao::app {

events_module::events_module(module_environment const& env,
                             pipeline& sales,
                             outbound::caller& calls)
    : cursors_{env.config.folder} {
  if (env.config.is_rehearsal) {  // Kafka's client uses no dialer
    return;
  }
  auto const events_of = [&catalog = env.catalog](journal::row const& row) {
    return event_stream::public_events_of(row, catalog.current()->schedule());
  };
  for (auto& each : event_destinations(env.config.arguments.events, calls, env.time)) {
    relays_.push_back(std::make_unique<event_stream::relay>(
        std::move(each),
        event_stream::relay::dependencies{cursors_, journal_of(sales), events_of, env.time}));
  }
}

void events_module::start() {
  for (auto const& each : relays_) {
    each->start();
  }
}

void events_module::stop() {
  for (auto const& each : relays_) {
    each->stop();
  }
}

std::vector<event_stream::relay_metrics> events_module::metrics() const {
  auto out = std::vector<event_stream::relay_metrics>{};
  out.reserve(relays_.size());
  for (auto const& each : relays_) {
    out.push_back(each->metrics());
  }
  return out;
}

}  // namespace chepiao::app
