#include "server/wiring/trips_module.h"

#include "retail/trips/trip_feed.h"
#include "retail/trips/trip_list.h"

namespace chepiao::app {

trips_module::trips_module(module_environment const& env,
                           pipeline& sales,
                           std::uint64_t journal_end,
                           read_model_module& read_model,
                           watch_records& watch_jobs)
    : list{std::make_unique<trips::trip_list>(*read_model.orders, env.config.folder)},
      feed{std::make_unique<trips::trip_feed>(env.time)} {
  sales.add_listener(*feed, journal_end);
  watch_jobs.on_change([this](account_id account) { feed->notify(account); });
}

trips_module::~trips_module() = default;

void trips_module::start() {
  feed->start();
}

void trips_module::stop() {
  feed->stop();
}

}  // namespace chepiao::app
