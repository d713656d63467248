#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/db/sql.h"
#include "sales/event/event.h"

namespace chepiao {

// Stored by number: add new kinds at the end.
enum class timeline_kind : std::uint8_t {
  held,             // amount: the total; other: the order that it changes
  waitlisted,       // amount: the deposit
  payment_started,  // at a provider
  payment_abandoned,
  late_payment,  // other: the order that it bought instead; without one it is returned
  paid,
  granted,           // seats from the waitlist; amount: what is returned of the deposit
  cancelled,         // amount: what is returned of a deposit, or to vouchers
  expired,           // likewise
  refunded,          // method: voucher for a refund as credit
  changed,           // other: the new order
  change_completed,  // of the new order; other: the old one; amount: what is returned
  checked_in,
  delayed,
  schedule_changed,
  platform_changed,
  connection_missed,
  reseated,
  payout,  // money that was due back has been sent or handed over
  payout_failed,
  external_refund,
  dispute_opened,
  dispute_lost,
  reversal_cancelled,   // a dispute was won, or an external refund failed
  confirmation_resent,  // not from the journal: see back_office/order_notes
  not_running,
  running_again,
  card_ordered,  // a pass or a gift card; amount: its price
  card_refunded,
  voucher_redeemed,
  extras_requested,  // these three are held, changed and change_completed for a change of extras
  extras_changed,
  extras_completed,
  discount_returned,
  voided,
  fee_returned,
  check_in_undone,
  compensated,
  name_corrected,  // these four are not from the journal either
  email_corrected,
  message_sent,
  check_in_refused,
  infant_added,  // from the journal; the old order has it too
};

// One thing that happened to an order. Members that do not apply have their default.
struct timeline_entry {
  instant at{};
  timeline_kind kind{};
  minor_units amount{};
  minor_units fee{};
  std::optional<payment_method> method{};
  account_id staff{};
  std::optional<order_id> other{};
  ticket_mask tickets{};
  refund_cause cause{};
  waiver_reason reason{};
  seconds delay{};
  std::uint64_t seq = 0;             // its row of the journal
  std::uint32_t accepted_terms = 0;  // of an order's first entry: their version
  std::string text{};                // of message_sent
};

std::string_view name_of(timeline_kind);

// The last `limit` entries of an order of the index, in journal order.
std::vector<timeline_entry> timeline_of(sql::connection& reporting,
                                        std::int64_t order_no,
                                        std::size_t limit);

}  // namespace chepiao
