#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/runtime/job_board.h"
#include "platform/runtime/worker_pool.h"
#include "server/middleware/abuse_filter.h"
#include "server/middleware/route.h"

// Staff routes for daily jobs, flagged accounts, outgoing email and the audit log.

namespace chepiao::api::admin {

// Who is not served like others, because they behave like programs.
struct list_watched {
  timetable const& schedule;
  identity const& people;
  abuse_filter& guard;
  clock const& time;
  worker_pool& readers;
  void operator()(http::request const&, reply_to) const;
};

// They are, for a day.
struct excuse_account {
  using store_function = std::function<void(account_id, instant until)>;  // blocks; may throw

  abuse_filter& guard;
  clock const& time;
  store_function store;
  worker_pool& readers;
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

// Snapshots for the audit log (audit_snapshot).
std::string seen_job(list_jobs const&, http::request const&);

struct operations_dependencies {
  timetable const& schedule;
  identity& accounts;
  abuse_filter& abuse;
  excuse_account::store_function store_exemption;
  logbook& audit_log;
  outbound::outbox* mail;
  job_board& jobs;
  std::function<void()> wake_jobs;
  worker_pool& readers;
  clock& time;
};
route_table operations_routes(operations_dependencies const&);

}  // namespace chepiao::api::admin
