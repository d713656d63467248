#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <variant>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/runtime/urgency.h"
#include "sales/command/catalog_impact.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/engine/engine.h"

namespace chepiao {

using on_reply = std::move_only_function<void(result<reply>)>;
using on_done = std::move_only_function<void(result<void>)>;
using on_activation = std::move_only_function<void(result<activation_result>)>;

// What is asked of the deciding thread, and whom to tell.
struct command_request {
  command asked;
  on_reply tell;
};
// What the operator asks: it answers with no order.
struct operation_request {
  command_body asked;
  on_done tell;
};
struct activation_request {
  activate_catalog asked;
  std::function<void()> switch_readers;  // may be empty
  on_activation tell;
};

// How a read is treated under load, and while the journal has no room.
struct read_policy {
  urgency priority = urgency::order_read;
  bool is_served_when_full = false;  // otherwise it is refused as `storage_full`
  std::optional<order_id> order{};   // refused all the same while this order waits for room

  static read_policy of_order(order_id id) { return {.is_served_when_full = true, .order = id}; }
  // The crew boards passengers with this list while nothing can be written.
  static read_policy of_departure() { return {.is_served_when_full = true}; }
  static read_policy of_seat_map() {
    return {.priority = urgency::browse, .is_served_when_full = true};
  }
};
struct read_request {
  read_policy policy;
  std::move_only_function<void(engine const&, instant)> run;
  on_done tell;  // on success, passes on what `run` found
};

// A read of the engine. `query(engine, now)` runs on the deciding thread, and `done` gets its
// result once the state that it saw is durable.
template <typename Value, typename Query>
read_request make_read(read_policy const& policy,
                       std::move_only_function<void(result<Value>)> done,
                       Query query) {
  auto const found = std::make_shared<result<Value>>();
  auto out = read_request{.policy = policy, .run = {}, .tell = {}};
  out.run = [found, query = std::move(query)](engine const& e, instant now) {
    *found = query(e, now);
  };
  out.tell = [found, done = std::move(done)](result<void> durable) mutable {
    if (!durable) {
      *found = std::unexpected{std::move(durable).error()};
    }
    done(std::move(*found));
  };
  return out;
}

using request = std::variant<command_request, operation_request, activation_request, read_request>;

inline urgency urgency_of(request const& r) {
  if (auto const* const one = std::get_if<command_request>(&r)) {
    auto const& body = one->asked.body;
    auto const fresh = std::holds_alternative<hold_seats>(body) ||
                       std::holds_alternative<join_waitlist>(body) ||
                       std::holds_alternative<order_card>(body);
    return fresh ? urgency::hold : urgency::money;
  }
  auto const* const read = std::get_if<read_request>(&r);
  return read != nullptr ? read->policy.priority : urgency::money;
}

inline void refuse_request(request& r, refusal_id code) {
  std::visit([&](auto& one) { one.tell(refuse(code)); }, r);
}

// An answer that waits for the flush which covers it.
struct waiting_reply {
  on_reply tell;
  result<reply> answer;
};
struct waiting_operation {
  on_done tell;
  result<void> answer;
};
struct waiting_activation {
  on_activation tell;
  result<activation_result> answer;
};
struct waiting_read {
  on_done tell;
  result<void> answer;
};
using waiting = std::variant<waiting_reply, waiting_operation, waiting_activation, waiting_read>;

inline void release(waiting& w) {
  std::visit([](auto& one) { one.tell(std::move(one.answer)); }, w);
}
inline void refuse_waiting(waiting& w, refusal_id code) {
  std::visit([&](auto& one) { one.tell(refuse(code)); }, w);
}
inline bool is_read(waiting const& w) {
  return std::holds_alternative<waiting_read>(w);
}

}  // namespace chepiao
