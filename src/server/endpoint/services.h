#pragma once

#include <filesystem>

#include "server/common/seat_source.h"

// The running parts that handlers reach through their context. A handler includes the headers of
// those it uses. What only one area needs is an argument of that area's add_*_endpoints().

namespace chepiao {
class back_office_db;
class catalog_service;
class draft_service;
class identity;
class job_board;
class logbook;
class order_store;
class projector;
class rail_seal;
class reporting_store;
class rng;
class service_failures;
class shop_store;
class ticket_seal;
class waiting_hall;
class watchman;
class wording_store;
struct counter_services;
struct earlier_tax;
namespace outbound {
class outbox;
}
namespace reports {
struct report_service;
}
}  // namespace chepiao

namespace chepiao::api {

class abuse_filter;
class admission_seal;
class payment_counter;
class worker_pool;
struct agency_cloud;
struct erasure_hooks;

// What every node has, a follower too.
struct node_services {
  clock const& time;
  v1::seat_source inventory;
  payment_counter const& offered_payments;
};

// What only the leader has.
struct leader_services {
  rng& random;
  std::filesystem::path const& data_folder;
  pipeline& sales;
  projector const& projection;
  order_store& orders;
  worker_pool& readers;  // for the callbacks of holds and payments
  identity& accounts;
  erasure_hooks const& erasure;
  logbook& audit_log;
  abuse_filter& abuse;
  outbound::outbox* mail;  // in a request's context: null without a mail server
  payment_counter& payments;
  ticket_seal const& ticket_signer;
  rail_seal const& rail_signer;
  waiting_hall& waiting_rooms;
  admission_seal const& admissions;
  watchman& watch;
  catalog_service& catalogs;
  draft_service& drafts;
  back_office_db& records;
  earlier_tax const& earlier_rates;  // see with_earlier_tax()
  reporting_store& reporting;        // orders and departures
  reporting_store& sums;             // cash and daily sums
  chepiao::reports::report_service& reports;
  shop_store& shop;
  wording_store& wording;
  counter_services& counter;
  job_board& jobs;
  service_failures const& failures;
  agency_cloud* agencies;  // null if they are off; their endpoints are then absent
};

}  // namespace chepiao::api
