#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include <boost/json/value.hpp>

#include "catalog/timetable/timetable.h"
#include "contract/schemas/BlockSeats.h"
#include "contract/schemas/DelayRun.h"
#include "contract/schemas/Empty.h"
#include "contract/schemas/SetPlatform.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "server/common/stretch.h"

// Engine commands for operations on the day, from the bodies that both the API and
// `chepiao departure` send. Refusals: unknown_station, ambiguous_station, not_served.

namespace chepiao::api::console {

// The first call at the named place, at or after `first`.
result<stop_ref> first_call_at(timetable const&,
                               known_departure,
                               std::string_view name,
                               char const* field,
                               std::size_t first = 0);

result<std::vector<departure_id>> replacement_departures(
    std::optional<std::vector<boost::json::value>> const& move_to);

template <typename Body>
using departure_command = result<command_body>(timetable const&, known_departure, Body const&);

departure_command<contract::DelayRun> delay_command;
departure_command<contract::SetPlatform> platform_command;
departure_command<contract::BlockSeats> block_seats_command;
departure_command<contract::BlockSeats> release_seats_command;
departure_command<contract::Empty> close_sales_command;
departure_command<contract::Empty> open_sales_command;

}  // namespace chepiao::api::console
