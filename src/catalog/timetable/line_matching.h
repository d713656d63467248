#pragma once

// Recognition of lines and carriers across editions of a timetable
// (docs/reference/timetable-format.md, "Lines and carriers").

#include <span>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// A service of a source, and the previous one that it was recognised as.
struct recognised_service {
  service const* run = nullptr;
  service const* old = nullptr;  // null: it is new
};

// Gives the routes of `next` the lines, kinds and carriers that they had. Adds a route for each
// line that is gone, since past sales name it.
void match_lines(timetable& next, std::span<recognised_service const>, timetable const& previous);

}  // namespace chepiao
