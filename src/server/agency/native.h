#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/value.hpp>

#include "agency/directory/reach.h"
#include "agency/directory/records.h"
#include "agency/dispatch/ids.h"
#include "agency/tasks/page.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

// What people who are signed in ask about agencies' affairs: /api/v1/tasks, /api/v1/agency and, for
// those who administer a part of the operator, /api/v1/admin/agency.

namespace chepiao::api::cloud {

struct asking {
  agency_cloud& all;
  http::request const& request;
  account_id who{};
  offices::reach over{};  // what they administer; nowhere where it is about their own

  offices::editor by() const { return {.who = who, .over = over}; }
  std::string const& capture(std::size_t i = 0) const { return request.captures.at(i); }
};

struct told {
  boost::json::value body{};  // null: 204
  int status = 200;
  std::string changed{};  // in words, for the logbook: no secrets, nothing about people
  std::optional<http::response> file{};  // what is no JSON: goes out in place of the body
};

// Runs on a thread that may block.
using native_endpoint = result<told> (*)(asking const&);

struct native_operation {
  std::string_view method;
  std::string_view pattern;
  native_endpoint answer;
  std::string_view over = {};  // the permission that says what they administer; empty: their own
  bool is_bare = false;        // takes no body
  bool is_long = false;        // one at a time for each user, and out of the way of all others
  bool is_audited = false;
};

// What changes something for others stands in the logbook, durably, before it is done, and what
// came of it in a second entry.
http::route route_of(agency_cloud&, native_operation const&);

// For endpoints.
constexpr auto kWordMax = std::size_t{160};  // bytes of a name or a code in a body
constexpr auto kTextBytesMax = std::size_t{2'000};
bool is_for_staff(asking const&);
std::string username_of(offices::records const&, account_id);  // empty: no member
result<bureau::page_place> place_in(http::request const&);
result<std::optional<instant>> time_in_query(http::request const&, std::string_view name);
// {"<name>": [...], "next": "..." or null}
boost::json::value paged(std::string_view name, boost::json::value rows, std::uint64_t next);

// A member whom they administer. Refusal: unknown_account.
result<account_id> member_named(asking const&, std::string_view username);

// Whose affairs a list is about: their own, or of those whom they administer those that the query
// names in `user`, or all. Refusal: unknown_account.
struct circle {
  std::vector<account_id> users{};  // none: everybody
  // An office is lent to users of other parts: who administers it sees what was done there, too.
  std::vector<agency::office_no> offices{};
};
result<circle> circle_of(asking const&);

}  // namespace chepiao::api::cloud
