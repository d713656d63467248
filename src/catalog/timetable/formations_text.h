#pragma once

#include <string>

#include "catalog/timetable/timetable.h"

namespace chepiao {

// The classes and formations of a timetable as a formations.toml that builds the same seats. It
// stands in for the source text where that was not stored.
std::string formations_text(timetable const&);

}  // namespace chepiao
