#pragma once

#include <cstdint>
#include <memory>

#include "retail/watch/watch_records.h"
#include "server/wiring/sales_modules.h"
#include "server/wiring/server_module.h"

namespace chepiao::trips {
class trip_feed;
class trip_list;
}  // namespace chepiao::trips

namespace chepiao::app {

// The accounts' upcoming and past trips, and their change feed. Thread: "trip-feed".
class trips_module final : public server_module {
 public:
  // Before the pipeline starts, since it adds a listener.
  trips_module(module_environment const&,
               pipeline&,
               std::uint64_t journal_end,
               read_model_module&,
               watch_records&);
  ~trips_module() override;
  void start() override;
  void stop() override;

  std::unique_ptr<trips::trip_list> const list;
  std::unique_ptr<trips::trip_feed> const feed;
};

}  // namespace chepiao::app
