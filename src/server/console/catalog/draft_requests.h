#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include <boost/json/object.hpp>

#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/entity_list.h"
#include "server/middleware/route.h"

// Helpers shared by the routes of catalog drafts. Their handlers block, and throw draft_error.

namespace chepiao::api::admin {

inline constexpr auto kDraftsPath = std::string_view{"/api/v1/admin/catalog/drafts"};

template <typename Value>
Value or_draft_error(result<Value> outcome) {
  if (!outcome) {
    throw draft_error{outcome.error()};
  }
  return *std::move(outcome);
}

http::response draft_problem(draft_error const&);
boost::json::object draft_body(http::request const&);
precondition precondition_of(http::request const&);
entity_page entity_page_of(http::request const&);
http::response tagged_json(int status, boost::json::object const& body, std::string tag);

using draft_handler = std::function<http::response(http::request const&)>;

// Runs the handler on a thread of the service, and turns its errors into problems.
http::handler queued_for_draft(draft_service&, bool builds_catalog, draft_handler);

template <typename Api>
struct draft_route {
  char const* method;
  std::string_view path;  // below kDraftsPath
  std::string_view permission;
  http::response (Api::*handle)(http::request const&) const;
  std::size_t body_max = 0;
  bool builds_catalog = false;  // so it runs on the catalog's thread, and edits do not wait for it
  audit_mode read_audit = audit_mode::none;  // of a GET
};

template <typename Api, typename Routes>
void add_draft_rows(route_table& table, Api const& api, Routes const& routes) {
  for (auto const& route : routes) {
    auto const audit =
        std::string_view{route.method} == "GET" ? route.read_audit : audit_mode::with_response;
    table.push_back(
        {route.method,
         std::string{kDraftsPath}.append(route.path),
         {.access = needs(route.permission), .priority = urgency::money, .audit = {audit}},
         queued_for_draft(api.drafts, route.builds_catalog, std::bind_front(route.handle, api)),
         route.body_max});
  }
}

}  // namespace chepiao::api::admin
