#pragma once

#include <cstdint>

#include <boost/json/fwd.hpp>

#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "sales/command/command.h"
#include "server/common/stretch.h"

// Request bodies for operations on the day. The API and `chepiao departure` send the same ones.

namespace chepiao::api::admin {

enum class day_operation : std::uint8_t { delay, platform, block, release, close, open };

// Refusals: invalid_field, unknown_station, ambiguous_station, not_served.
result<command_body> read_day_operation(timetable const&,
                                        known_departure const&,
                                        day_operation,
                                        boost::json::object const& body);

}  // namespace chepiao::api::admin
