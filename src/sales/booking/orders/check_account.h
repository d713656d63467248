#pragma once

#include <cstdint>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// May the account make an order now? An agency's office orders for many people: it has room for
// many orders, paid or not, and cancels as it likes. Refusals: too_many_cancellations,
// unpaid_order_exists, too_many_orders.
result<void> check_account(book const&,
                           sale const&,
                           account_id,
                           sales_channel,
                           instant now,
                           std::uint32_t ending = 0);  // so many unpaid ones end with it

// May the account have one more change that awaits payment? The limit for passengers holds on
// the web only, since staff and agents also change the bookings of busy offices.
// Refusal: unpaid_order_exists.
result<void> check_unpaid_change(book const&, sale const&, account_id, sales_channel);

// How much a cancellation of the order counts against the limit of the day, in fifths of one.
std::uint8_t cancellation_fifths(book const&, order_row const&);

}  // namespace chepiao
