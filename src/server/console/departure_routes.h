#pragma once

#include <cstdint>
#include <string>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "platform/runtime/worker_pool.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "sales/pipeline/pipeline.h"
#include "server/common/past_orders.h"
#include "server/common/wire_names.h"
#include "server/console/departure_operations.h"
#include "server/middleware/route.h"

// Staff routes for running departures and checking tickets.

namespace chepiao::api::admin {

struct get_run {
  timetable const& schedule;
  wire_names const& names;
  pipeline& sales;
  void operator()(http::request const&, reply_to) const;
};

// Cancels it, cuts it short, or gives it other coaches; answers with what it is like then. Asked
// twice it is refused the second time.
struct change_run {
  enum class how : std::uint8_t { cancel, shorten, restock };
  how change{};
  get_run run;
  void operator()(http::request const&, reply_to) const;
};

// Sets a delay, a platform, blocked seats or closed sales; answers with the departure's new state.
// Repeating it changes nothing.
struct operate_run {
  day_operation operation{};
  get_run run;
  void operator()(http::request const&, reply_to) const;
};

// Somebody stands at a gate: may they board? The ticket is used then.
struct check_ticket_in {
  wire_names const& names;
  identity const& people;
  pipeline& sales;
  ticket_seal const& seal;
  rail_seal const& rail;
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Everybody who may board, for a gate that may lose its network.
struct get_boarding {
  get_run run;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

struct get_formations {
  timetable const& schedule;
  void operator()(http::request const&, reply_to) const;
};

// Snapshots for the audit log (audit_snapshot).
std::string departure_snapshot(get_run const&, http::request const&);

struct departure_dependencies {
  timetable const& schedule;
  wire_names const& names;
  identity& accounts;
  pipeline& sales;
  ticket_seal const& ticket_signer;
  rail_seal const& rail_signer;
  v1::past_orders history;
  worker_pool& readers;
};
route_table departure_routes(departure_dependencies const&);

}  // namespace chepiao::api::admin
