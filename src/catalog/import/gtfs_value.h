#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "catalog/feed/cell_values.h"
#include "catalog/timetable/timetable.h"

// The values that only GTFS has. The others are in catalog/feed/cell_values.h.

namespace chepiao {

// A time as parse_time reads it. An empty text and a negative time ("-99:00") are kNoTime.
cell_value<std::int32_t> parse_gtfs_time(std::string_view);

// Three letters in any case and width.
std::optional<currency> parse_gtfs_currency(std::string_view);

// "12" for "12.0", which is how data frames write a column of ids with gaps. Other texts are
// unchanged.
std::string_view without_zero_decimals(std::string_view);

// What a traveller would recognise as a train's number: "581", "H225", "G1", not "1000994".
bool looks_like_public_number(std::string_view);

// Whether a headsign is nothing but a train number: "4713", "860123", "ICE 91", "G1次".
bool headsign_is_number(std::string_view);

// Some national feeds draw a whole line as a trip that never runs.
bool is_pseudo_trip(std::string_view trip_id);

}  // namespace chepiao
