#pragma once

#include "platform/base/ids.h"

namespace chepiao {
class order_store;
}

namespace chepiao::host {

class pnr_records;
class queue_records;

// Puts the PNRs of the account's new notices into their offices' queues. Each notice is queued
// once, however many threads call this. Throws sql::error, corrupt_bytes.
void queue_notices(order_store&, pnr_records&, queue_records&, account_id);

}  // namespace chepiao::host
