#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"

namespace chepiao {

// When a ticket's departure will be expected to leave its stop. Nothing: it is no longer carried.
using new_departure_time = std::function<std::optional<instant>(ticket_row const&)>;

// The events that end the unpaid orders of a departure with its sales, after its times change.
std::vector<order_affected> shortened_holds(book const&,
                                            sale const&,
                                            departure_row const&,
                                            order_change,
                                            new_departure_time const&,
                                            instant now);

}  // namespace chepiao
