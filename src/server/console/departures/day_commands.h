#pragma once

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

template <typename Body>
using departure_command = result<command_body>(timetable const&, known_departure, Body const&);

departure_command<contract::DelayRun> delay_command;
departure_command<contract::SetPlatform> platform_command;
departure_command<contract::BlockSeats> block_seats_command;
departure_command<contract::BlockSeats> release_seats_command;
departure_command<contract::Empty> close_sales_command;
departure_command<contract::Empty> open_sales_command;

}  // namespace chepiao::api::console
