#pragma once

#include <cstdint>
#include <functional>

#include "platform/base/ids.h"
#include "platform/journal/journal.h"
#include "sales/booking/money/ledger.h"
#include "sales/offer/rules.h"
#include "sales/event/record.h"
#include "sales/read_model/order_store.h"

// What the journal says by itself, without snapshots and without whoever wrote it.

namespace chepiao::sim {

void for_each_record(journal::log&, std::function<void(record const&)> const& visit);
// Gives the store the rows that it does not have yet.
void catch_up(order_store&, journal::log&);
std::uint64_t records_in(journal::log&);
digest256 root_of(journal::log&, selling_rules const&);
// The ledger after a fold, and after a round through bytes.
ledger ledger_of(journal::log&);

}  // namespace chepiao::sim
