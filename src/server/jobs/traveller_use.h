#pragma once

#include "platform/base/ids.h"
#include "platform/base/instant.h"

namespace chepiao {
class order_store;
class watch_records;
}  // namespace chepiao

namespace chepiao::app {

// Whether an order that was made or valid since `cutoff` names the traveller, or may: the account
// has a watch job, a waitlist order or more than the 1,000 orders that are read from that time. The
// read model must be up to date. Throws sql::error.
bool is_traveller_in_use(
    order_store&, watch_records const&, account_id, passenger_id, instant cutoff);

}  // namespace chepiao::app
