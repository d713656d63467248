#pragma once

#include <string>

#include "platform/base/instant.h"
#include "sales/departure_board/board.h"

// JSON for the departures board.

namespace chepiao::api {

// Schema BoardDeparture.
void append_board_entry(std::string&, board_entry const&, instant now);

// Schema BoardStop.
void append_board_stop(std::string&, departure_record const&, stop_index);

}  // namespace chepiao::api
