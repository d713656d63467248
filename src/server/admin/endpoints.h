#pragma once

#include <memory>

#include "platform/http_server/server.h"
#include "server/context/context.h"
#include "server/v1/past_orders.h"
#include "server/v1/told_order.h"

// What staff does over HTTP: /api/v1/admin. Who gets here may do it (api/permits.h).

namespace chepiao::api::admin {

using reply_to = std::unique_ptr<http::responder>;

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

// Somebody stands at a gate: may they board? The ticket is used then.
struct check_ticket_in {
  timetable const& schedule;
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

struct get_any_order {
  pipeline& sales;
  v1::order_teller orders;
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Who travels with an order, names and documents whole. That somebody looked stands in the logbook.
struct get_passengers {
  identity const& people;
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Gives money back without a fee; not to oneself: refusal own_order.
struct waive_fee {
  identity const& people;
  pipeline& sales;
  v1::order_teller orders;
  void operator()(http::request const&, reply_to) const;
};

// The buyer of an order pays it at a counter; not the clerk's own: refusal own_order.
struct take_cash {
  identity const& people;
  pipeline& sales;
  v1::order_teller orders;
  void operator()(http::request const&, reply_to) const;
};

// Money that is due back to buyers, and what stands in its way.
struct list_payouts {
  timetable const& schedule;
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// What stood in its way is gone: tries again soon.
struct retry_payout {
  pipeline& sales;
  payment_counter const& counter;
  void operator()(http::request const&, reply_to) const;
};

// The buyer got it in another way. Asked again nothing happens.
struct settle_by_hand {
  identity const& people;
  pipeline& sales;
  void operator()(http::request const&, reply_to) const;
};

// What an account has paid in and not spent.
struct get_any_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// Staff takes money in for an account, or pays it out; not its own. Refusal quote_outdated when the
// balance is no more what staff saw.
struct set_balance {
  timetable const& schedule;
  identity const& people;
  pipeline& sales;
  worker_pool& one_by_one;  // of one thread: nothing changes between looking and changing
  void operator()(http::request const&, reply_to) const;
};

// The books as they stood at the end of each day, latest first.
struct get_closed_days {
  enum class form : std::uint8_t { json, csv };
  form told{};
  v1::past_orders past;
  void operator()(http::request const&, reply_to) const;
};

// Who is not served like others, because they behave like programs.
struct list_watched {
  timetable const& schedule;
  identity const& people;
  warden& guard;
  clock const& time;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// They are, for a day.
struct excuse_account {
  warden& guard;
  clock const& time;
  void operator()(http::request const&, reply_to) const;
};

// What staff did, newest first.
struct get_logbook {
  timetable const& schedule;
  identity const& people;
  logbook& book;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// For whoever keeps it elsewhere: docs/operations/install-and-configure.md.
struct get_checkpoint {
  identity const& people;
  logbook& book;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// What became of letters, one state at a time, newest first. No box: there are no letters.
struct list_letters {
  timetable const& schedule;
  outbound::outbox* box;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

struct drive_letter {
  enum class what : std::uint8_t { retry, drop };
  what order{};
  outbound::outbox* box;
  void operator()(http::request const&, reply_to) const;
};

struct list_jobs {
  timetable const& schedule;
  job_board& jobs;
  clock const& time;
  void operator()(http::request const&, reply_to) const;
};

struct drive_job {
  enum class what : std::uint8_t { run, pause, resume };
  what order{};
  list_jobs all;
  std::function<void()> wake;
  void operator()(http::request const&, reply_to) const;
};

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

// Gives somebody a role, or the same for another time; answers with the grant.
struct grant_role {
  timetable const& schedule;
  identity const& people;
  worker_pool& readers;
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

}  // namespace chepiao::api::admin
