#pragma once

#include <span>

#include "platform/base/instant.h"
#include "sales/booking/catalog_changes/changed_departures.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// The next record of following the catalog version in force: the events for the first departure in
// `remaining` that is not left alone, or catalog_followed when there is none.
outcome follow_next(book const&,
                    sale const&,
                    std::span<changed_departure const> remaining,
                    instant now);

}  // namespace chepiao
