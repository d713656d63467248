#pragma once

#include "platform/base/guarded_clock.h"
#include "platform/journal/journal.h"
#include "server/wiring/server_module.h"

namespace chepiao::app {

// Start-up check of the system clock against the data folder, before any module reads the time.
// It logs what the operator has to do. A cluster's nodes are checked against the database instead.
struct clock_check {
  clock_check(module_environment const&, guarded_clock&, journal::position const& journal_end);
};

}  // namespace chepiao::app
