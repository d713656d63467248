#pragma once

#include <string>

#include "back_office/departure_board/board.h"
#include "platform/base/instant.h"

// JSON for the departures board.

namespace chepiao::api {

// Schema BoardDeparture.
void append_board_entry(std::string&, board_entry const&, instant now);

// Schema BoardStop.
void append_board_stop(std::string&, departure_record const&, stop_index);

}  // namespace chepiao::api
