#pragma once

#include <string>

#include "catalog/timetable/timetable.h"

namespace chepiao::api {

// ,"class":"second","class_name":"二等座","class_name_en":"Second class": empty texts for one that
// the timetable no longer has.
void append_class(std::string&, timetable const&, place_class_id);

}  // namespace chepiao::api
