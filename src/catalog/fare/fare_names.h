#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

#include "catalog/fare/fare_tables.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/passenger_type.h"

// What the files of fares call things.

namespace chepiao {

// The amount of a journey that costs nothing, since 0 means that there is no price.
constexpr auto kFreeFare = std::string_view{"free"};
// The area or network that stands for kUnlistedArea.
constexpr auto kUnlistedName = std::string_view{"(unlisted)"};

// By fare_part, transfer_fare::clock and transfer_fare::sum.
inline constexpr auto kFarePartNames =
    std::to_array<std::string_view>({"seat", "fast", "air_conditioning", "sleeper", "fees"});
static_assert(kFarePartNames.size() == kFareParts);
inline constexpr auto kTransferClockNames =
    std::to_array<std::string_view>({"departure_to_arrival", "departure_to_departure",
                                     "arrival_to_departure", "arrival_to_arrival"});
inline constexpr auto kTransferSumNames = std::to_array<std::string_view>(
    {"first_and_transfer", "both_and_transfer", "transfer_only", "through"});

std::optional<passenger_type> passenger_by_name(std::string_view);  // "adult", "child" ...
std::optional<seat_position> berth_by_name(std::string_view);       // "lower", "middle", "upper"
std::string_view passenger_name(passenger_type);
std::string_view berth_name(seat_position);                // empty for a seat
std::optional<std::int32_t> clock_time(std::string_view);  // "06:30", up to "24:00"; seconds

}  // namespace chepiao
