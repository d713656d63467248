#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "notify/outbox/letter.h"
#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "retail/watch/watch_job.h"
#include "sales/event/record.h"

namespace chepiao {

// The seat that a ticket had before its vehicle changed.
struct former_seat {
  std::uint8_t ticket = 0;  // index
  std::string coach;
  std::string label;
};

// Something of an order that its buyer wants to hear of.
struct order_news {
  outbound::letter_kind kind{};
  order_id order;                            // none when `payment` tells it
  std::optional<payment_id> payment = {};    // that came too late, or has a reversal
  ticket_mask tickets = ticket_mask::all();  // that it is about
  minor_units amount{};                      // what goes back
  minor_units fee{};
  std::optional<watch_id> job = {};            // that ordered it, if there is such a job
  std::optional<departure_id> departure = {};  // whose status or cancellation it follows from
  bool is_disrupted = false;                   // of waitlist_ended: its train is cancelled
  bool is_copy = false;                        // nothing happened: somebody asked for the email
  instant at{};                                // of its record
  voucher_id credit{};                         // gets `amount`, in place of the buyer's payments
  minor_units reclaimed{};                     // as in tickets_refunded
  minor_units restored{};                      // the part of `amount` from discount_returned
  std::vector<former_seat> former_seats{};
  bool is_partial = false;           // as in tickets_refunded
  bool is_swap = false;              // of schedule_changed: only the vehicle is another
  bool is_compensation = false;      // of a refund of no ticket: it is for a delay
  bool is_kept = false;              // as in order_affected; of order_moved, its second legs are
  std::string returned_code{};       // as in tickets_refunded
  std::vector<passenger_id> left{};  // those for whom `job` goes on
  bool is_reversal = false;          // the money went back at the provider, not by a refund of ours

  // Whether its order has just got its tickets, or its card.
  bool is_sale() const {
    return !is_copy && (kind == outbound::letter_kind::order_ticketed ||
                        kind == outbound::letter_kind::order_moved ||
                        kind == outbound::letter_kind::seats_found);
  }
  // Goodwill or compensation, which is a refund of no ticket.
  bool is_fee_return() const {
    return kind == outbound::letter_kind::order_refunded && tickets.empty();
  }
  bool is_refund() const {
    return kind == outbound::letter_kind::order_refunded ||
           kind == outbound::letter_kind::train_cancelled;
  }
};

// What one decision has of it. That an order ended counts as waitlist_ended: whether anybody waited
// only the order itself can tell.
std::vector<order_news> news_in(record const&);

}  // namespace chepiao
