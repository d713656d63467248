#pragma once

#include <string>
#include <string_view>

#include "server/admin/endpoints.h"
#include "server/admin/recorded.h"
#include "server/admin/sales.h"

// How things were before staff changed them, and how they are after it: for the logbook.

namespace chepiao::api::admin {

struct looks {
  get_run run;
  list_jobs jobs;
  identity const& people;
  watch_sale sales;

  // At what a route changes; empty where there is nothing to see.
  look at(std::string_view pattern) const;
};

looks looks_of(context const&);

// Empty when there is none such.
std::string seen_job(list_jobs const&, http::request const&);
std::string seen_role(identity const&, http::request const&);
// Without its secret.
std::string seen_client(timetable const&, identity const&, http::request const&);
// Named by its number in the path, or by the body that gives it. Reads the database.
std::string seen_grant(timetable const&, identity const&, http::request const&);

}  // namespace chepiao::api::admin
