#pragma once

#include "catalog/fare/fare_table_row.h"
#include "catalog/fare/fare_tables.h"

namespace chepiao {

// The native format's areas.csv, fare_networks.csv, fare_times.csv, area_fares.csv,
// transfer_fares.csv and fare_joins.csv. Throws what fare_table_folder::read throws.
area_tables read_native_area_fares(fare_table_folder&);

}  // namespace chepiao
