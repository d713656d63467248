#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "platform/http_server/server.h"
#include "server/common/catalog_resources.h"
#include "server/contract/operation.h"
#include "server/endpoint/async_result.h"
#include "server/endpoint/services.h"

namespace chepiao::api {

using contract::pool_name;

// What a node gives its endpoints. Both functions are called on any thread.
struct endpoint_environment {
  node_services node;
  std::optional<leader_services> leader;
  std::function<std::shared_ptr<app::catalog_resources>()> current_version;
  // False if the pool is full or has stopped.
  std::function<bool(pool_name, urgency, std::move_only_function<void()>)> enqueue;
};

// The context of a request that a follower can answer too. It keeps one catalog version alive, and
// lives until the handler has returned and the request is answered.
class public_context : public node_services {
  std::shared_ptr<endpoint_environment const> environment_;
  std::shared_ptr<app::catalog_resources> version_;

 public:
  public_context(std::shared_ptr<endpoint_environment const>,
                 contract::operation const&,
                 http::request);
  public_context(public_context const&) = delete;
  public_context& operator=(public_context const&) = delete;

  // The value of the route's first, second ... placeholder.
  std::string const& path(std::size_t index = 0) const { return request.captures.at(index); }
  // In the operator's time zone.
  contract::timestamp local(instant) const;
  std::optional<contract::timestamp> local(std::optional<instant>) const;

  // Runs work() on a pool, by default with the operation's priority. Refusal: overloaded.
  template <typename Work>
  auto run_on(pool_name pool, Work work, std::optional<urgency> priority = {}) const {
    using next = async_result<typename decltype(work())::value_type>;
    return next{enqueue(pool, priority,
                        [run = std::move(work)](void*) mutable { return next{run()}.state(); })};
  }

  contract::operation const& operation;
  http::request const request;
  app::catalog_resources& version;
  catalog_snapshot const& catalog;
  timetable const& schedule;
  // What the handler changed, without secrets or personal data, for `audit: with_summary`.
  mutable std::string audit_summary;

 private:
  async_state::pointer enqueue(pool_name, std::optional<urgency>, async_state::step) const;
};

// The context of a request on the leader.
struct request_context : public_context, leader_services {
  request_context(std::shared_ptr<endpoint_environment const> const&,
                  contract::operation const&,
                  http::request);

  account_id const caller;  // of a protected operation, whose handler runs only if there is one
  outbound::outbox* outbox = nullptr;  // null without both a mail server and an SMS provider
};

}  // namespace chepiao::api
