#include "server/endpoint/async_result.h"

#include "platform/runtime/worker_pool.h"

namespace chepiao::api {

async_state::pointer async_state::make() {
  return std::make_shared<async_state>();
}

async_state::pointer async_state::settled(outcome known) {
  auto out = make();
  out->outcome_ = std::move(known);
  return out;
}

void async_state::settle(outcome done) {
  auto lock = std::unique_lock{mutex_};
  if (!continuation_) {
    outcome_ = std::move(done);
    return;
  }
  auto next = std::exchange(continuation_, nullptr);
  lock.unlock();
  next(std::move(done));
}

void async_state::when_settled(std::move_only_function<void(outcome)> next) {
  auto lock = std::unique_lock{mutex_};
  if (!outcome_) {
    continuation_ = std::move(next);
    return;
  }
  lock.unlock();
  next(*std::move(outcome_));
}

void async_state::settle_by(pointer const& target, step& run, void* value) {
  auto source = pointer{};
  try {
    source = run(value);
  } catch (std::exception const&) {
    worker_pool::count_failure();
    source = settled({.failure = std::current_exception()});
  }
  run = nullptr;  // what the step holds, such as a user's export slot, is free before the response
  source->when_settled([target](outcome done) { target->settle(std::move(done)); });
}

async_state::pointer async_state::then(step next) {
  auto out = make();
  when_settled([out, run = std::move(next)](outcome done) mutable {
    if (done.refused || done.failure) return out->settle(std::move(done));
    settle_by(out, run, done.value.get());
  });
  return out;
}

async_state::pointer async_state::if_refused(refusal_id code, step instead) {
  auto out = make();
  when_settled([out, code, run = std::move(instead)](outcome done) mutable {
    if (!done.refused || done.refused->why.code != code) return out->settle(std::move(done));
    settle_by(out, run, nullptr);
  });
  return out;
}

}  // namespace chepiao::api
