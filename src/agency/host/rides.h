#pragma once

#include <vector>

#include "agency/host/turn.h"

// The journeys that a session keeps between commands, while the timetable may change.

namespace chepiao::host {

// Keeps the lines of a display for later commands.
void keep_lines(turn const&, std::vector<direct_journey> const&);

// The line with this number, from 1, as the train runs now.
asked<direct_journey> journey_on_line(turn const&, int line);

// Updates the segments of the new booking at hand, and drops those that no longer run.
void follow_timetable(turn const&);

}  // namespace chepiao::host
