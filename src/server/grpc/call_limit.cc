#include "server/grpc/call_limit.h"

namespace chepiao::api::rpc {

result<void> call_limit::acquire() {
  auto const lock = std::scoped_lock{mutex_};
  if (is_closed_) {
    return refuse(refusal_code::stopping);
  }
  if (count_ == most_) {
    return refuse(refusal_code::overloaded);
  }
  ++count_;
  return {};
}

void call_limit::release() {
  auto const lock = std::scoped_lock{mutex_};
  if (--count_ == 0) {
    idle_.notify_all();
  }
}

void call_limit::close(milliseconds grace) {
  auto lock = std::unique_lock{mutex_};
  is_closed_ = true;
  idle_.wait_for(lock, grace, [this] { return count_ == 0; });
}

}  // namespace chepiao::api::rpc
