#pragma once

#include <string_view>

#include "catalog/timetable/timetable.h"

// Seats as a product names them: a label for that seat of every coach, or a coach, a space and a
// label. Case and leading zeros do not matter.

namespace chepiao {

bool is_same_number(std::string_view, std::string_view);
bool is_seat_called(std::string_view name, std::string_view coach, std::string_view label);
bool has_seat_called(timetable const&, std::string_view name);

}  // namespace chepiao
