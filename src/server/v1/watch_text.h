#pragma once

#include <optional>
#include <string>

#include "catalog/timetable/timetable.h"
#include "retail/watch/watch_job.h"
#include "sales/event/record.h"

namespace chepiao::api::v1 {

// The present status of a job's orders, where it has them and they were looked up.
struct watch_order_states {
  std::optional<order_status> order = {};
  std::optional<order_status> waitlist = {};
};

// Schema WatchJob of openapi/chepiao.json.
void append_watch_job(std::string&, timetable const&, watch_job const&, watch_order_states = {});

}  // namespace chepiao::api::v1
