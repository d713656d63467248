#pragma once

#include <string>

#include "identity/accounts/identity.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/route.h"

// Routes for one's own account, and for signing in one device from another.

namespace chepiao::api::v1 {

struct get_me {
  identity& people;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct change_me {
  identity& people;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct change_password {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct ask_recovery {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct recover_password {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct ask_confirmation {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct confirm_email {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct draw_factor_secret {
  identity& people;
  std::string const& operator_name;
  worker_pool& readers;
  void operator()(http::request, reply_to) const;
};

struct enrol_factor {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct remove_factor {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct begin_device_sign_in {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct watch_device_sign_in {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct claim_device_sign_in {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct get_device_sign_in {
  identity& people;
  void operator()(http::request, reply_to) const;
};

struct answer_device_sign_in {
  identity& people;
  void operator()(http::request, reply_to) const;
};

route_table account_routes(std::string const& operator_name, identity&, worker_pool& readers);

}  // namespace chepiao::api::v1
