#include "server/wiring/route_generations.h"

#include <utility>

#include "platform/base/check.h"
#include "server/middleware/route.h"

namespace chepiao::app {

struct route_generations::route_set {
  std::shared_ptr<catalog_resources> version;
  std::vector<http::route> routes;
};

struct route_generations::generation {
  std::shared_ptr<catalog_resources> version;
  std::vector<std::shared_ptr<route_set const>> sets;  // one for each builder
};

// If the pool refuses the job, dropping the job frees the object here.
template <typename T>
std::shared_ptr<T> route_generations::freed_in_background(std::unique_ptr<T> made) const {
  return {made.release(), [pool = disposal_](T* unused) {
            pool->run(urgency::money, [owned = std::unique_ptr<T>{unused}] {});
          }};
}

route_generations::route_generations(live_catalog& catalog, resource_maker make_resources)
    : make_resources_{std::move(make_resources)},
      disposal_{std::make_shared<api::worker_pool>(api::worker_pool::options{
          .threads = 1, .queue_max = 256, .name = "old-catalog", .niceness = 19})},
      current_{prepare(catalog.current())},
      subscription_{catalog.on_change(
          [this](shared_catalog const& next) { return switch_to(prepare(next)); })} {}

route_generations::~route_generations() {
  subscription_.reset();
  disposal_->drain();
}

std::vector<http::route> route_generations::add(route_builder builder) {
  auto const building = std::scoped_lock{build_mutex_};
  auto sample = std::shared_ptr<route_set const>{};
  for (auto const& each : prepared_) {
    if (auto const alive = each.lock()) {
      sample = build(builder, *alive);
      auto const lock = std::scoped_lock{mutex_};
      alive->sets.push_back(sample);
    }
  }
  CHECK(sample != nullptr);
  auto const set = builders_.size();
  builders_.push_back(std::move(builder));

  auto stable = std::vector<http::route>{};
  stable.reserve(sample->routes.size());
  for (auto const& each : sample->routes) {
    stable.push_back({.method = each.method,
                      .pattern = each.pattern,
                      .handle = forwarder(set, stable.size()),
                      .body_max = each.body_max});
  }
  return stable;
}

std::shared_ptr<catalog_resources> route_generations::current() const {
  auto const lock = std::scoped_lock{mutex_};
  return current_->version;
}

std::shared_ptr<route_generations::route_set const> route_generations::build(
    route_builder const& builder, generation const& of) const {
  return freed_in_background(std::make_unique<route_set>(of.version, builder(*of.version)));
}

std::shared_ptr<route_generations::generation> route_generations::prepare(
    shared_catalog const& version) {
  auto const building = std::scoped_lock{build_mutex_};
  auto next = std::make_shared<generation>();
  next->version = freed_in_background(make_resources_(version));
  for (auto const& each : builders_) {
    next->sets.push_back(build(each, *next));
  }
  std::erase_if(prepared_, [](auto const& each) { return each.expired(); });
  prepared_.push_back(next);
  return next;
}

live_catalog::switch_over route_generations::switch_to(std::shared_ptr<generation> next) {
  return [this, other = std::move(next)]() mutable {
    {
      auto const lock = std::scoped_lock{mutex_};
      std::swap(current_, other);
    }
    other->version->live.end_streams();  // their stops may have moved; clients reconnect
  };
}

http::handler route_generations::forwarder(std::size_t set, std::size_t route) const {
  return [this, set, route](http::request&& request, std::unique_ptr<http::responder> reply) {
    auto const pinned = [&] {
      auto const lock = std::scoped_lock{mutex_};
      return current_->sets[set];
    }();
    pinned->routes[route].handle(std::move(request), api::keeping_alive(pinned, std::move(reply)));
  };
}

}  // namespace chepiao::app
