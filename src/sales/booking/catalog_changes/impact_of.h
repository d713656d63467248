#pragma once

#include <span>

#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/booking/catalog_changes/changed_departures.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/catalog_impact.h"

namespace chepiao {

// What following the catalog of `next` would do to the departures that it changes.
catalog_impact impact_of(book const&,
                         sale const& next,
                         std::span<changed_departure const>,
                         instant now);

// Whether tickets, waitlist requests or account balances exist, which are all counted in the
// operator's currency and could not be used under another.
bool depends_on_currency(book const&, currency);

}  // namespace chepiao
