#pragma once

#include <string>

#include "platform/base/clock.h"
#include "retail/payment/cashier.h"
#include "retail/payment/top_up_book.h"
#include "sales/read_model/order_store.h"

namespace chepiao::app {

// What is compared each day; all of it outlives the check.
struct bill_check {
  payment::providers const& providers;
  order_store& books;
  clock const& time;
  payment::top_up_book* top_ups = nullptr;
  payment::till* till = nullptr;  // records the refunds in a bill that we did not ask for

  // Yesterday's bill of each provider against our books: "alipay 2026-12-17: 812 lines, all agree".
  // Disputes, external refunds and failed refunds follow. Waits for the providers. Throws
  // std::runtime_error with the same text when something differs or a bill is not to be had.
  std::string run() const;
};

}  // namespace chepiao::app
