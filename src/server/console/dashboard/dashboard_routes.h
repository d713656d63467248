#pragma once

#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "server/middleware/route.h"

namespace chepiao {
class clock;
class identity;
class job_board;
class logbook;
class pipeline;
class projector;
class reporting_store;
class service_failures;
struct catalog_snapshot;
namespace outbound {
class outbox;
}
}  // namespace chepiao

namespace chepiao::api {
class payment_counter;
}  // namespace chepiao::api

namespace chepiao::api::admin {

// The JSON of what cannot be sold, which changes only with the catalog and the day.
struct unsellable_cache {
  std::mutex mutex;
  service_day day{};
  std::string text;
};

struct dashboard_dependencies {
  catalog_snapshot const& catalog;
  identity const& accounts;
  logbook& audit_log;
  pipeline& sales;
  projector const& projection;
  reporting_store& reporting;
  payment_counter const& payments;
  outbound::outbox* mail;  // null without a mail server
  service_failures const& failures;
  job_board const& jobs;
  std::filesystem::path const& data_folder;
  worker_pool& pool;  // its threads wait for `sales`, so it must stop first
  clock const& time;
  std::shared_ptr<unsellable_cache> unsellable = std::make_shared<unsellable_cache>();
};

// The staff routes of the dashboard and of its list of failed payments.
route_table dashboard_routes(dashboard_dependencies const&);

}  // namespace chepiao::api::admin
