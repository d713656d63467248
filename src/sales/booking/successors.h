#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/booking/book.h"

// Recognising a train that another service has taken over.

namespace chepiao {

// The key of the service that a single day was split off from: "G1" for "G1@20270105". Any other
// key is returned whole.
std::string_view base_key(std::string_view key);

// For each departure, whose own service does not run that day, the service that is the same train:
// one with the same base key; else one with the same stops and times; else the only one with its
// number and most of its stops. A successor is not in the book, and succeeds one departure at most.
// Requires recorded routes.
std::vector<std::optional<service_id>> find_successors(book const&,
                                                       timetable const&,
                                                       std::span<departure_row const* const>);

}  // namespace chepiao
