#pragma once

#include <cstdint>

#include "platform/base/result.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/read_model/stored_copies.h"

namespace chepiao {

// A refund by staff of an order that has left the engine.
struct past_refund_request {
  order_id order;
  refund_past_order refund;   // without its `past`
  std::uint64_t request = 0;  // as in order_recalled, like the next two
  std::uint64_t digest = 0;
  sales_channel channel{};
  minor_units fees_given_as_vouchers{};  // of its booking
  bool is_buyer_erased = false;          // nobody could use their balance
  bool only_as_repeat = false;           // a new request is refused as not_refundable
};

// The request's order, for the engine. `last_number` is that of the last recall, and was read
// before the booking. Blocks. Refusal: not_refundable, if it was never paid.
result<past_order> copy_of_past_order(order_store&,
                                      stored_booking const&,
                                      past_refund_request const&,
                                      std::uint64_t last_number);

// Refunds of such orders, from the order store's copy. For use after the engine has refused a
// request as unknown_order. Every call blocks, and has the refusals of refund_past_order.
struct past_refunds {
  result<quote_view> quote(past_refund_request const&) const;
  // As stored_copies::once().
  result<bool> refund(past_refund_request const&) const;

  stored_copies copies;
};

}  // namespace chepiao
