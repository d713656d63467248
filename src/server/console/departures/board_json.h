#pragma once

#include "back_office/departure_board/board.h"
#include "back_office/departure_board/departure_chart.h"
#include "contract/schemas/DepartureChart.h"
#include "sales/live_catalog/catalog_snapshot.h"

// Departures as the board and the seat chart show them.

namespace chepiao::api::console {

contract::BoardDeparture board_departure_json(timetable const&, board_entry const&, instant now);

contract::DepartureChart chart_json(departure_chart const&,
                                    catalog_snapshot const&,
                                    instant now,
                                    bool is_up_to_date);

}  // namespace chepiao::api::console
