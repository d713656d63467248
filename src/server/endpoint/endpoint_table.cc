#include "server/endpoint/endpoint_table.h"

#include <exception>

#include <fmt/format.h>

#include "platform/base/check.h"
#include "platform/base/failure.h"
#include "server/common/caller.h"

namespace chepiao::api {
namespace {

http::response refusal_response(api_error const& error) {
  auto out = error.response();
  out.summary = error.why.code.row().wire_code;
  return out;
}

http::response final_response(public_context const& c,
                              async_state::outcome const& done,
                              http::response (*write)(public_context const&, void*)) {
  try {
    if (done.failure) std::rethrow_exception(done.failure);
    if (done.refused) return refusal_response(*done.refused);
    auto out = write(c, done.value.get());
    out.summary = std::move(c.audit_summary);
    return out;
  } catch (std::exception const& e) {
    // The pattern, because a path may hold a name.
    auto const route = fmt::format("{} {}", c.operation.method, c.operation.pattern);
    return refusal_response(refusal{report_failure(route, e)});
  }
}

}  // namespace

void respond_when_done(public_context const& c,
                       async_result<http::response> response,
                       reply_to reply) {
  std::move(response).state()->when_settled([&c, to = std::move(reply)](
                                                async_state::outcome const& done) {
    to->respond(final_response(c, done, typed_call::response_of<http::response, http::response>));
  });
}

endpoint_table::endpoint_table(endpoint_environment given)
    : environment{std::make_shared<endpoint_environment const>(std::move(given))} {}

void endpoint_table::add_typed(std::string_view id, typed_endpoint typed, audit_hooks hooks) {
  auto const endpoint = std::make_shared<typed_endpoint const>(std::move(typed));
  auto const run = [endpoint, env = environment](context_pointer const& c, reply_to reply) {
    auto const state = async_state::make();
    state->when_settled([c, endpoint, to = std::move(reply)](async_state::outcome const& done) {
      to->respond(final_response(*c, done, endpoint->write));
    });
    auto const job = [state, c, endpoint] {
      auto first = async_state::step{[&](void*) { return endpoint->start(endpoint->handler, *c); }};
      async_state::settle_by(state, first, nullptr);
    };
    if (c->operation.pool == pool_name::none) {
      job();
    } else if (!env->enqueue(c->operation.pool, c->operation.queue_priority, job)) {
      state->settle({.refused = api_error{refusal_code::overloaded}});
    }
  };
  add_with_context(id, endpoint->needs_leader, run, hooks);
}

void endpoint_table::add_with_context(std::string_view id,
                                      bool needs_leader,
                                      std::function<void(context_pointer const&, reply_to)> handler,
                                      audit_hooks hooks) {
  auto const& operation = contract::operation_named(id);
  CHECK(environment->leader || !(needs_leader || operation.is_protected()));
  auto handle = [env = environment, &operation, needs_leader, run = std::move(handler)](
                    http::request&& request, reply_to reply) {
    // Authorization lets anybody through to what every user may do.
    if (operation.is_protected()) {
      auto const caller = account_of(env->leader->accounts, request);
      if (!caller) return reply->respond(refused(caller.error()));
    }
    auto context = context_pointer{};
    if (needs_leader) {
      context = std::make_shared<request_context const>(env, operation, std::move(request));
    } else {
      context = std::make_shared<public_context const>(env, operation, std::move(request));
    }
    run(context, std::move(reply));
  };
  rows.push_back(
      {.operation = operation, .handle = std::move(handle), .audit = {.summary = hooks.summary}});
  if (hooks.snapshot != nullptr) {
    rows.back().audit.snapshot = [env = environment, &operation,
                                  hooks](http::request const& request) {
      return hooks.snapshot(request_context{env, operation, request});
    };
  }
}

}  // namespace chepiao::api
