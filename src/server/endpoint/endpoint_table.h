#pragma once

#include <concepts>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "server/endpoint/context.h"
#include "server/endpoint/typed_call.h"
#include "server/middleware/route.h"

namespace chepiao::api {

// What an endpoint adds to its operation's audit entries; see audit_rule.
struct audit_hooks {
  std::string (*snapshot)(request_context const&) = nullptr;
  std::string (*summary)(http::response const&) = nullptr;
};

// A node's handlers, each bound to an operation of the contract, and the one way to run them: it
// requires a caller, moves to the operation's pool, reads the arguments, waits for an async_result,
// writes the response, and logs an exception with the route.
class endpoint_table {
 public:
  explicit endpoint_table(endpoint_environment);

  // The handler is a function or a lambda. It takes a request_context or public_context, then the
  // operation's body and query as it needs them, and returns a result, api_result or async_result
  // of the operation's response. It takes an argument as a result<> if a check of its own comes
  // first.
  template <typename Operation, typename Handler>
  void add(Handler handler, audit_hooks hooks = {}) {
    using context = typename typed_call::signature<Handler>::context;
    using value = typename typed_call::signature<Handler>::returned::value_type;
    add_typed(Operation::kId,
              {.handler = erased(std::move(handler)),
               .needs_leader = std::same_as<context, request_context>,
               .start = start<Operation, Handler>,
               .write = typed_call::response_of<typename Operation::response, value>},
              hooks);
  }

  // For searches, holds, payments and streams: handler(context, reply_to) runs at once on the
  // calling thread, and answers by itself. The responder keeps the context alive.
  template <typename Operation, typename Handler>
  void add_callback(Handler handler, audit_hooks hooks = {}) {
    using context = typename typed_call::signature<Handler>::context;
    add_with_context(
        Operation::kId, std::same_as<context, request_context>,
        [run = std::move(handler)](context_pointer const& c, reply_to reply) {
          run(static_cast<context const&>(*c), keeping_alive(c, std::move(reply)));
        },
        hooks);
  }

  // For a protocol with its own credentials and errors, or one that waits for long. It gets no
  // context, and so holds no catalog version.
  template <typename Operation>
  void add_raw(http::handler const& handler, body_admission const& admit = {}) {
    rows.push_back({.operation = contract::operation_named(Operation::kId),
                    .handle = handler,
                    .admit = admit});
  }

  std::shared_ptr<endpoint_environment const> const environment;
  route_table rows;

 private:
  using context_pointer = std::shared_ptr<public_context const>;
  // Plain pointers, because a std::function for each of several hundred handlers compiles slowly.
  struct erased_handler {
    void (*function)() = nullptr;
    std::shared_ptr<void const> object = {};
  };
  struct typed_endpoint {
    erased_handler handler;
    bool needs_leader;
    async_state::pointer (*start)(erased_handler const&, public_context const&);
    http::response (*write)(public_context const&, void* value);
  };

  template <typename Handler>
  static erased_handler erased(Handler handler) {
    if constexpr (std::is_pointer_v<Handler>) {
      return {.function = reinterpret_cast<void (*)()>(handler)};
    } else {
      return {.object = std::make_shared<Handler>(std::move(handler))};
    }
  }

  template <typename Operation, typename Handler>
  static async_state::pointer start(erased_handler const& stored, public_context const& c) {
    using signature = typed_call::signature<Handler>;
    auto const call = [&](Handler const& handler) {
      return async_result<typename signature::returned::value_type>{
          typed_call::invoke<Operation>(typename signature::inputs{}, handler,
                                        static_cast<typename signature::context const&>(c))}
          .state();
    };
    if constexpr (std::is_pointer_v<Handler>) {
      return call(reinterpret_cast<Handler>(stored.function));
    } else {
      return call(*static_cast<Handler const*>(stored.object.get()));
    }
  }

  void add_typed(std::string_view id, typed_endpoint, audit_hooks);
  void add_with_context(std::string_view id,
                        bool needs_leader,
                        std::function<void(context_pointer const&, reply_to)>,
                        audit_hooks);
};

// Lets a handler of add_callback() leave its hot path. The responder is the one that it was given.
void respond_when_done(public_context const&, async_result<http::response>, reply_to);

}  // namespace chepiao::api
