#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/base/guarded_clock.h"
#include "platform/runtime/job_board.h"
#include "sales/pipeline/pipeline.h"

namespace chepiao::app {

// What an operator asks a running server for over its control socket, one line each:
//   cancel-departure 12-20261123 14-20261123 ...             others may take its passengers
//   shorten-departure 12-20261123 FROM TO 14-20261123 ...    stations by code
//   restock-departure 12-20261123 CR400AF 14-20261123 ...    other coaches
//   delay-departure 12-20261123 {"minutes":20}               the body of the API's request;
//     likewise platform-, block-, release-, close- and open-departure
//   appoint-staff USERNAME ROLE SCOPE, dismiss-staff USERNAME, staff
//   keys, rotate-keys
//   clock, confirm-clock
//   jobs, run-job NAME, pause-job NAME, resume-job NAME
// Blocks until it is durable. Answers "ok", what was asked for, or what is wrong after "failed: ".
struct operations {
  pipeline& sales;
  timetable const& schedule;
  identity& people;
  job_board& jobs;
  std::function<void()> wake_jobs;
  guarded_clock& time;

  static bool is_one(std::string_view line);
  // Of the line, what a log may say: no names of people.
  static std::string_view logged(std::string_view line);
  std::string operator()(std::string_view line) const;
};

}  // namespace chepiao::app
