#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>

#include "sales/pipeline/pipeline.h"
#include "sales/read_model/live_feed.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// The single writer. The constructor recovers; start() replays the journal to the listeners.
// Threads: decide, flush, snapshots.
class sales_module final : public server_module {
 public:
  sales_module(module_environment const&, journal::log&);
  void start() override { writer.start(); }
  void stop() override { writer.stop(); }

  pipeline writer;

 private:
  sales_module(module_environment const&, journal::log&, catalog_snapshot const& first);
};

// The order store and the live feed. Both derive from the journal, so they have no backup. Thread:
// the projector's.
class read_model_module final : public server_module {
 public:
  read_model_module(module_environment const&, std::uint64_t journal_end);
  void stop() override { projection.stop(); }

  std::unique_ptr<order_store> const orders;
  projector projection;
  live_feed feed;
};

}  // namespace chepiao::app
