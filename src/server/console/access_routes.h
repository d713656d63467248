#pragma once

#include <string>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/access_change.h"
#include "identity/accounts/identity.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"

// Staff routes for roles, grants and API clients.

namespace chepiao::api::admin {

// All roles, and all permissions that there are.
struct list_roles {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

// Makes or changes a role; answers with it.
struct edit_role {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

struct remove_role {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

// Who has which role, as far as the one who asks may know.
struct list_grants {
  timetable const& schedule;
  identity const& people;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

using membership_lookup = decltype(give_role::membership_of);

// Gives somebody a role, or the same for another time; answers with the grant.
struct grant_role {
  timetable const& schedule;
  identity const& people;
  worker_pool& readers;
  membership_lookup membership_of;
  void operator()(http::request const&, reply_to) const;
};

struct revoke_grant {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

struct list_clients {
  timetable const& schedule;
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

// Makes an API client or gives it another secret, and tells that once.
struct put_client {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

struct remove_client {
  identity const& people;
  void operator()(http::request const&, reply_to) const;
};

// Snapshots for the audit log (audit_snapshot).
std::string seen_role(identity const&, http::request const&);
// Without its secret.
std::string seen_client(timetable const&, identity const&, http::request const&);
// Named by its number in the path, or by the body that gives it. Reads the database.
std::string seen_grant(timetable const&, identity const&, http::request const&);

route_table access_routes(timetable const&, identity&, worker_pool& readers, membership_lookup);

}  // namespace chepiao::api::admin
