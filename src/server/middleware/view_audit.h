#pragma once

#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <tuple>

#include "identity/audit_log/logbook.h"
#include "sales/event/catalog_version.h"

namespace chepiao::api {

// Audit log writer for a page that polls. It writes one entry an hour for each account and route,
// and another one whenever the account's address, what it was shown or the catalog changes. Any
// thread.
class view_audit {
 public:
  static constexpr auto kInterval = std::chrono::hours{1};

  explicit view_audit(logbook& log) : log_{log} {}

  // Blocks, and throws what the log throws.
  void record(logbook_entry const&, catalog_version);

 private:
  using viewer = std::tuple<account_id, std::string, std::string, std::string, catalog_version>;

  logbook& log_;
  std::mutex mutex_;
  std::map<viewer, instant> logged_at_;  // within the last interval
};

}  // namespace chepiao::api
