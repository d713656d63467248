#pragma once

#include <memory>

#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

// What terminals ask for: docs/agencies/terminals.md is the contract.

namespace chepiao::api::cloud {

using reply_to = std::unique_ptr<http::responder>;

// The only one that is not signed: a code makes the machine a terminal.
struct enrol_terminal {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};
struct register_terminal {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};
struct give_task {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};
struct take_report {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};
struct take_part {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};
struct take_heartbeat {
  agency_cloud& all;
  void operator()(http::request const&, reply_to) const;
};

}  // namespace chepiao::api::cloud
