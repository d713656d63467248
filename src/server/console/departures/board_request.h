#pragma once

#include "back_office/departure_board/board.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

namespace chepiao::api::admin {

// The query string of GET /api/v1/admin/departures. Refusals, naming the parameter: invalid_field,
// unknown_station, ambiguous_station.
result<board_query> read_board_query(http::request const&, timetable const&, instant now);

}  // namespace chepiao::api::admin
