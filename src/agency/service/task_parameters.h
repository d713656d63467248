#pragma once

#include <optional>
#include <string>

#include "agency/dispatch/ids.h"

namespace chepiao::api::cloud {

// The checked parameters of a task, for one kind of office.
struct task_parameters {
  std::string text{};  // a JSON object in its normal form
  std::optional<agency::locator> pnr{};
  std::optional<agency::office_no> office{};      // that does the work; none: any of the user's
  std::optional<agency::fine_units> fare_most{};  // of issue_ticket
};

}  // namespace chepiao::api::cloud
