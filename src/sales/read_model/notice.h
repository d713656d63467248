#pragma once

#include <cstdint>
#include <optional>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/ticket_mask.h"

namespace chepiao {

// What happened to somebody's order without the buyer's doing.
enum class notice_kind : std::uint8_t {
  moved,             // tickets of a departure that is not run were changed for those of `other`
  refunded,          // tickets of a departure that is not run were refunded
  hold_ended,        // an unpaid order on a departure that is not run was cancelled
  waitlist_granted,  // an order that waited has its seats
  waitlist_ended,    // an order waited in vain; the deposit went back
  reseated,          // other coaches are run: some of its seats have other numbers
  waived,            // staff gave money back without a fee
  schedule_changed,  // a catalog version changed its times, train number or seats
  delayed,
  platform_changed,
  connection_missed,  // a delay or a new time leaves too little time to change trains
  not_running,        // a realtime feed has cancelled its train or one of its stops
  running_again,
};

// Told once for each, however often the journal is folded.
struct notice {
  std::int64_t number = 0;  // rises
  account_id account{};
  instant at{};
  notice_kind kind{};
  order_id order;
  std::optional<order_id> other;
  minor_units amount{};  // what went back
  currency money;
  seconds delay{};        // of `delayed` and `connection_missed`
  bool fee_free = false;  // the change gave a right to a free refund or change
  ticket_mask tickets{};  // of a refund or a move
};

}  // namespace chepiao
