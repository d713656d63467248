#pragma once

#include <span>

#include "agency/directory/records.h"

namespace chepiao::offices {

// The strategy that picks a terminal for a task of a user in `user_part`. A part that lends its
// offices to outside users keeps its own strategy, if all of the task's offices are in that part.
agency::strategy strategy_for(records const&,
                              scope const& user_part,
                              std::span<agency::office_no const> task_offices);

}  // namespace chepiao::offices
