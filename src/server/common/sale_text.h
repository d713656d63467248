#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "platform/base/instant.h"
#include "retail/waiting_room/waiting_hall.h"

namespace chepiao::api {

// One sale with a waiting room, as JSON.
void append_sale(std::string&, timetable const&, known_sale const&, instant now);

}  // namespace chepiao::api
