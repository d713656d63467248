#pragma once

#include <filesystem>

#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"
#include "server/v1/personal_data_routes.h"

// Staff routes for customers: list, search, view, disable, export and erase.

namespace chepiao::api::admin {

struct customer_dependencies {
  timetable const& schedule;
  identity& accounts;
  v1::get_personal_data data_export;
  v1::erase_account erasure;
  worker_pool& lookups;
  worker_pool& exports;
  std::filesystem::path scratch_folder;  // for a spreadsheet while it is written
};

route_table customer_routes(customer_dependencies const&);

}  // namespace chepiao::api::admin
