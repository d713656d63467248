#pragma once

#include "catalog/fare/fare_table_row.h"
#include "catalog/fare/tariff.h"

namespace chepiao {

// Reads passengers.csv into the tariff's rates and categories. A row for a built-in type gives a
// category only if it has more than a percentage.
void read_native_passengers(fare_table_folder&, tariff&);

}  // namespace chepiao
