#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "platform/base/ids.h"

namespace chepiao {

// What a shop does with test money: the sandbox, providers' test keys, and the vouchers and passes
// that were bought with them.
enum class test_money : std::uint8_t {
  refused,  // the shop is live
  apart,    // test mode: a booking has test money or real money, never both
  mixed,    // a demo or staging server, where no money is real
};

// Refunds what is left of a test order, or cancels it. Refusals: those of refund_tickets and
// cancel_order.
struct end_test_order {
  order_id order;
};

// The test orders that still hold a seat or a value.
struct test_sales {
  std::size_t tickets = 0;
  std::size_t passes = 0;
  std::size_t gift_cards = 0;
  std::size_t waitlist_requests = 0;
  std::size_t order_count = 0;
  std::vector<order_id> orders;  // the first of them
};

}  // namespace chepiao
