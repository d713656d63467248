#pragma once

#include <concepts>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <type_traits>
#include <utility>

#include "server/endpoint/api_result.h"

namespace chepiao::api {

// The untyped state behind async_result, so that each use instantiates little. It is settled once,
// and has one continuation, which runs on whichever thread comes second.
class async_state {
 public:
  struct outcome {
    std::shared_ptr<void> value = {};
    std::optional<api_error> refused = {};
    std::exception_ptr failure = {};
  };
  using pointer = std::shared_ptr<async_state>;
  using step = std::move_only_function<pointer(void* value)>;

  static pointer make();
  static pointer settled(outcome);

  void settle(outcome);
  // Settles as the state that the step returns does, or with what the step throws.
  static void settle_by(pointer const&, step&, void* value);
  void when_settled(std::move_only_function<void(outcome)>);
  pointer then(step);
  pointer if_refused(refusal_id, step);

 private:
  std::mutex mutex_;
  std::optional<outcome> outcome_;
  std::move_only_function<void(outcome)> continuation_;
};

// The result of a handler that waits for the engine or another writer without holding a thread.
// Refusals and exceptions skip the remaining steps. The request's context lives until the last step
// has returned, so steps may refer to it, but not to the handler's body, query or locals.
template <typename Value>
class [[nodiscard]] async_result {
 public:
  using value_type = Value;

  explicit async_result(async_state::pointer state) : state_{std::move(state)} {}
  template <std::same_as<Value> Same>
  async_result(Same value)
      : state_{async_state::settled({.value = std::make_shared<Value>(std::move(value))})} {}
  template <typename Error>
  async_result(std::unexpected<Error> const& refused)
      : state_{async_state::settled({.refused = api_error{refused.error()}})} {}
  template <typename Error>
  async_result(std::expected<Value, Error> known)
      : state_{async_state::settled(outcome_of(std::move(known)))} {}

  // Calls start(callback) now. The callback takes a result<Value>; its fail() takes an api_error.
  template <typename Start>
  static async_result from(Start&& start) {
    auto const state = async_state::make();
    std::forward<Start>(start)(callback{state});
    return async_result{state};
  }

  // Continues with step(value), which returns a result, an api_result or an async_result. It may
  // run on a writer's thread and must not block: public_context::run_on() moves work to a pool.
  template <typename Step>
  auto then(Step step) && {
    using next = async_result<typename decltype(invoke(step, nullptr))::value_type>;
    return next{state_->then(
        [run = std::move(step)](void* value) mutable { return next{invoke(run, value)}.state(); })};
  }

  // Continues with step() in place of that refusal. Otherwise like then().
  template <typename Step>
  async_result if_refused(refusal_id code, Step step) && {
    return async_result{state_->if_refused(
        code, [run = std::move(step)](void*) mutable { return async_result{run()}.state(); })};
  }

  async_state::pointer state() && { return std::move(state_); }

 private:
  struct callback {
    async_state::pointer state;
    void operator()(result<Value> done) const { state->settle(outcome_of(std::move(done))); }
    void fail(api_error error) const { state->settle({.refused = std::move(error)}); }
  };

  template <typename Error>
  static async_state::outcome outcome_of(std::expected<Value, Error> known) {
    if (!known) return {.refused = api_error{std::move(known).error()}};
    if constexpr (std::is_void_v<Value>) {
      return {};
    } else {
      return {.value = std::make_shared<Value>(*std::move(known))};
    }
  }

  template <typename Step>
  static auto invoke(Step& step, [[maybe_unused]] void* value) {
    if constexpr (std::is_void_v<Value>) {
      return step();
    } else {
      return step(std::move(*static_cast<Value*>(value)));
    }
  }

  async_state::pointer state_;
};

}  // namespace chepiao::api
