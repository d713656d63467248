#pragma once

#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

// The ids that departures had before a catalog version gave them others, in the reporting store.
// What staff recorded under one of them still belongs to the departure. Throws sql::error.

namespace chepiao {

std::string_view former_ids_table();

void record_new_id(sql::connection& reporting, departure_id former, departure_id present);

// Itself if it has got no other.
departure_id present_id_of(sql::connection& reporting, departure_id former);

// The present id first.
std::vector<departure_id> ids_of_departure(sql::connection& reporting, departure_id present);

}  // namespace chepiao
