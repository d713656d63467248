#pragma once

#include <optional>
#include <string>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/dispatch/task.h"

namespace chepiao::api::cloud {

// A date among a task's parameters.
struct task_date {
  std::string field{};    // as the request named it
  std::string date{};     // "2026-11-25"
  std::string airport{};  // where a flight leaves; otherwise empty
};

// The checked parameters of a task, for one kind of office.
struct task_parameters {
  std::string text{};  // a JSON object in its normal form
  std::optional<agency::locator> pnr{};
  std::optional<agency::office_no> office{};      // that does the work; none: any of the user's
  std::optional<agency::fine_units> fare_most{};  // maxFare; see agency::holds_fare()
  agency::feature_set needs{};
  std::vector<task_date> departures{};
  std::vector<task_date> birthdays{};  // by passenger; the date may be empty
};

}  // namespace chepiao::api::cloud
