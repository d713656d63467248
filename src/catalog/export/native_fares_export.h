#pragma once

#include "catalog/export/export_files.h"
#include "catalog/fare/tariff.h"
#include "catalog/timetable/timetable.h"

namespace chepiao {

// Appends the native format's fare tables that have rows.
void export_fare_tables(tariff const&, timetable const&, export_files&);

// The text of fares.toml; empty when everything in it would be the default.
std::string fare_rules_text(tariff const&,
                            timetable const&,
                            std::int32_t usual_step = tariff{}.rounding_step);

}  // namespace chepiao
