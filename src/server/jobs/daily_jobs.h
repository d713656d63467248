#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "platform/base/clock.h"
#include "platform/runtime/job.h"
#include "platform/runtime/live_value.h"
#include "sales/live_catalog/live_catalog.h"
#include "server/settings/backup_plan.h"

namespace chepiao::app {

class backup_repository;

// What the jobs of a server work on; all of it outlives them.
struct daily_work {
  live_catalog const& catalog;
  clock const& time;
  live_value<backup_plan> backups;
  std::function<void(std::filesystem::path const& target, std::filesystem::path const& earlier)>
      back_up;
  std::function<backup_repository()> open_backups;
  std::filesystem::path data_folder = {};
  instant installed_at{};
  std::function<std::string()> checkpoint;  // of the logbook
  std::function<std::string()> tidy_agencies;
  std::function<std::string()> delete_expired;
  std::function<std::string()> refresh_forecasts;
  std::function<std::string()> mail_reports;
  std::function<std::string()> issue_credit_notes;
  std::function<std::string()> check_bills;  // of payment providers
  std::function<bool()> has_providers;
  std::function<std::size_t()> review_delays;        // returns the number of departures
  std::function<std::string()> rewrite_tables = {};  // empty on SQLite
  std::function<std::string()> archive = {};         // empty in a cluster without --archive
};

// Each day: the day that goes on sale is gone through, a backup is made, and the log of the server,
// which others keep, learns where the logbook ends; what agencies need no longer is cleared away;
// the bills of payment providers are compared with our books.
std::vector<job> daily_jobs(daily_work);

}  // namespace chepiao::app
