#pragma once

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "identity/oidc/sign_on.h"
#include "platform/runtime/worker_pool.h"
#include "server/common/account_keys.h"
#include "server/middleware/abuse_filter.h"
#include "server/middleware/route.h"

// Routes for signing up, in and out.

namespace chepiao::api::v1 {

using outcome = result<http::response>;

struct create_account {
  identity& people;
  account_keys& keys;
  abuse_filter& guard;
  void operator()(http::request, reply_to) const;
};

struct sign_in {
  identity& people;
  abuse_filter& guard;
  void operator()(http::request, reply_to) const;
};

struct ask_for_challenge {
  abuse_filter& guard;
  void operator()(http::request const&, reply_to) const;
};

struct name_device {
  abuse_filter& guard;
  void operator()(http::request const&, reply_to) const;
};

struct sign_out {
  identity& people;
  void operator()(http::request, reply_to) const;
};

// At an OpenID provider; null: there is none to sign in with.
struct begin_provider_sign_in {
  oidc::sign_on* provider;
  void operator()(http::request const&, reply_to) const;
};

struct finish_provider_sign_in {
  identity& people;
  oidc::sign_on* provider;
  void operator()(http::request const&, reply_to) const;
};

// RFC 6749, 4.4: a program shows its secret.
struct issue_client_token {
  identity const& people;
  outcome operator()(http::request const&) const;
};

// What the one who asks may do for the operator.
struct get_permissions {
  timetable const& schedule;
  identity const& people;
  outcome operator()(http::request const&) const;
};

struct refresh_session {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct list_sessions {
  identity& people;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct end_session {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct end_other_sessions {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct session_dependencies {
  timetable const& schedule;
  identity& accounts;
  account_keys& keys;
  abuse_filter& abuse;
  oidc::sign_on* provider;
  worker_pool& readers;
};
route_table session_routes(session_dependencies const&);

}  // namespace chepiao::api::v1
