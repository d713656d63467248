#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "retail/watch/watch_job.h"

namespace chepiao::api::v1 {

// Schema WatchJob of openapi/chepiao.json.
void append_watch_job(std::string&, timetable const&, watch_job const&);

}  // namespace chepiao::api::v1
