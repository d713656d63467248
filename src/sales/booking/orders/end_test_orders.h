#pragma once

#include <cstddef>

#include "sales/booking/state/book.h"
#include "sales/command/test_money.h"

namespace chepiao {

// Counts what end_test_order would end, and lists at most `max` orders. It reads every order.
test_sales find_test_sales(book const&, std::size_t max);

}  // namespace chepiao
