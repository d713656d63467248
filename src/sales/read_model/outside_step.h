#pragma once

#include <cstdint>
#include <optional>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/ticket_mask.h"

namespace chepiao {

// Stored: the list only grows.
enum class step_kind : std::uint8_t {
  refunded_by_staff,
  refunded_by_passenger,
  changed_by_staff,
  changed_by_passenger,
  cancelled,  // before it had tickets
  paid_at_counter,
  fee_returned,
  compensated,
};

// A step on an order that no agency asked for, and of which its buyer gets no notice. An agency
// that sold the order must hear of it.
struct outside_step {
  std::int64_t number = 0;  // rises, with gaps
  instant at{};
  step_kind kind{};
  order_id order;
  std::optional<order_id> other{};  // the new order of a change
  ticket_mask tickets{};            // of `order`; 0 if it is about the whole order
  minor_units amount{};             // what went back
  account_id staff{};               // where the journal names them
};

// Steps are numbered by their journal row, so a number means the same in a store that was migrated,
// in one that was rebuilt, and on every node.
constexpr std::int64_t first_step_of_row(std::uint64_t seq) {
  return static_cast<std::int64_t>(seq << 20U);
}

}  // namespace chepiao
