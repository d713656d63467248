#pragma once

#include <string>

#include "server/jobs/daily_jobs.h"

namespace chepiao::app {

// The daily job `backup`. Makes a backup, rotates this installation's older ones, and returns the
// new one's name.
std::string make_backup(daily_work const&);

}  // namespace chepiao::app
