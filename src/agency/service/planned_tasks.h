#pragma once

#include "agency/tasks/schedule_desk.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::api::cloud {

// Draws up the tasks of schedules, as their users may have them done when the time has come.
class planned_tasks final : public bureau::schedule_clerk {
 public:
  explicit planned_tasks(agency_cloud& all) : all_{all} {}
  result<bureau::publication> draw_up(bureau::schedule const&, instant due) override;

 private:
  agency_cloud& all_;
};

}  // namespace chepiao::api::cloud
