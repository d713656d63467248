#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "identity/accounts/write_queue.h"
#include "platform/base/result.h"

namespace chepiao {

// A change that is decided while it is written, by what is there then, and told when it is durable.
// A refusal keeps what was changed before it.
template <typename Value>
class decision final : public write_job {
 public:
  using decider = std::move_only_function<result<Value>(identity_db&)>;  // in a transaction
  using teller = std::move_only_function<void(result<Value>)>;           // exactly once

  decision(decider decide, teller tell) : decide_{std::move(decide)}, tell_{std::move(tell)} {}

  void write(identity_db& db) override { made_.emplace(decide_(db)); }
  void finish(write_outcome outcome) noexcept override {
    tell_(outcome == write_outcome::durable ? *std::move(made_)
                                            : result<Value>{refuse(refusal_of(outcome))});
  }

 private:
  decider decide_;
  teller tell_;
  std::optional<result<Value>> made_;
};

template <typename Value>
void decide(write_queue& writes,
            typename decision<Value>::decider decider,
            typename decision<Value>::teller teller,
            writing when = writing::now) {
  writes.post(std::make_unique<decision<Value>>(std::move(decider), std::move(teller)), when);
}

}  // namespace chepiao
