#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "catalog/fare/after_sale.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// A journey as after-sale rules look at it. Where the timetable does not know it any more it
// departs when every run of its day has ended.
ticket_terms terms_of(timetable const&,
                      departure_id,
                      stretch,
                      std::uint8_t boards_after,
                      minor_units price,
                      std::uint8_t marks);
// Of ticket `index` of the order, by its recorded route.
ticket_terms terms_of(timetable const&, book const&, order_row const&, std::size_t index);

// Before this moment the live ticket is refunded or changed without a fee, whatever its rules say.
// 1970 if it has no such right.
instant fee_free_until(book const&, order_row const&, std::size_t index);

// From this moment on its check-in keeps the live ticket from being refunded or changed.
instant used_from(book const&, ticket_id);

// The rules that the ticket was sold under; null: under none.
after_sale_rules const* rules_of(selling_rules const&, ticket_row const&);

}  // namespace chepiao
