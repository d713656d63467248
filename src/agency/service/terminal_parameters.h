#pragma once

#include <string>
#include <string_view>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"

namespace chepiao::api::cloud {

// A task's stored parameters as JSON text for its terminal. An issue_ticket task gets the fare that
// is held as `maxFare`, except for a flight whose fare is not billed here.
std::string terminal_parameters(std::string_view stored,
                                agency::task_type,
                                agency::fine_units fare_held);

}  // namespace chepiao::api::cloud
