#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "identity/accounts/identity.h"
#include "platform/http_server/server.h"
#include "platform/runtime/worker_pool.h"

// What people do about their own account, and how a device is signed in from another one.

namespace chepiao::api::v1 {

using reply_to = std::unique_ptr<http::responder>;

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

}  // namespace chepiao::api::v1
