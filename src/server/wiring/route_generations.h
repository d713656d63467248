#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/common/catalog_resources.h"

namespace chepiao::app {

// The resources of the current catalog version, and the routes of the 12306 interface, which are
// built again for each version. A request's responder keeps its generation alive, so a handler may
// refer to the version until it has answered or handed the responder on. Any thread.
class route_generations {
 public:
  using resource_maker = std::function<std::unique_ptr<catalog_resources>(shared_catalog const&)>;
  // Must return the same methods and patterns, in the same order, for every version.
  using route_builder = std::function<std::vector<http::route>(catalog_resources&)>;

  // No version may be in preparation. Both callbacks run on the thread that prepares a version, one
  // call at a time.
  route_generations(live_catalog&, resource_maker);
  ~route_generations();
  route_generations(route_generations const&) = delete;
  route_generations& operator=(route_generations const&) = delete;

  // Routes that forward to those which the builder made for the current version. They must not be
  // called after this object is destroyed.
  std::vector<http::route> add(route_builder);

  std::shared_ptr<catalog_resources> current() const;

 private:
  struct route_set;
  struct generation;

  template <typename T>
  std::shared_ptr<T> freed_in_background(std::unique_ptr<T>) const;
  std::shared_ptr<route_set const> build(route_builder const&, generation const&) const;
  std::shared_ptr<generation> prepare(shared_catalog const&);
  live_catalog::switch_over switch_to(std::shared_ptr<generation>);
  http::handler forwarder(std::size_t set, std::size_t route) const;

  resource_maker const make_resources_;
  // Freeing a national timetable takes too long for a thread that serves requests. Shared with the
  // deleters, because a responder may outlive this object.
  std::shared_ptr<api::worker_pool> const disposal_;

  std::mutex build_mutex_;  // for the next two
  std::vector<route_builder> builders_;
  std::vector<std::weak_ptr<generation>> prepared_;  // add() extends those not yet in force, too

  mutable std::mutex mutex_;  // for current_ and every generation's sets
  std::shared_ptr<generation> current_;

  std::shared_ptr<void> subscription_;
};

}  // namespace chepiao::app
