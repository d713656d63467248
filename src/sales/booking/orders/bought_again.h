#pragma once

#include <optional>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The same journey once more, for money that came after the hold had expired.
struct second_purchase {
  order_id order;             // a new one
  std::vector<event> events;  // it is reserved; not paid for yet
};

// The same seats for the same people at the same price, if all rules of the sale allow it now;
// nothing otherwise, and for orders that were changes, waited, or were cancelled by the buyer.
std::optional<second_purchase> bought_again(
    book const&, sale const&, std::uint32_t slot, payment_id, minor_units paid, instant now);

}  // namespace chepiao
