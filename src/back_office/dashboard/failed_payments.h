#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "back_office/reporting/reporting_fold.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"

namespace chepiao {

// A payment that ended without money: it was declined, abandoned, or replaced by another one. It is
// no longer listed if the money arrives after all.
struct failed_payment {
  std::int64_t number = 0;  // rises with time
  payment_id payment;
  order_id order;
  payment_method method{};
  currency money;
  minor_units amount{};
  instant ended_at{};
};

// The fold that keeps failed payments, and the disputes that wait for the operator's response.
fold_definition failed_payments_fold();

// Those numbered below `before`, newest first.
std::vector<failed_payment> failed_payments(sql::connection& reporting,
                                            std::int64_t before,
                                            std::size_t limit);
// Both stop counting at `limit`, which bounds their cost.
std::size_t count_failed_payments(sql::connection& reporting, instant since, std::size_t limit);
std::size_t count_open_disputes(sql::connection& reporting, std::size_t limit);

}  // namespace chepiao
