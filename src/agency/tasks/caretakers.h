#pragma once

#include <vector>

#include "agency/dispatch/ids.h"
#include "platform/base/ids.h"

namespace chepiao::bureau {

// Who can decide about tasks that were done for an office, or were not. Asked on the writer's
// thread, so it answers from memory.
class caretakers {
 public:
  virtual ~caretakers() = default;
  // Those nearest to the office, a few; never the user whose task it is.
  virtual std::vector<account_id> of(agency::office_no, account_id user) const = 0;
};

}  // namespace chepiao::bureau
