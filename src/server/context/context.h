#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "catalog/fare/tariff.h"
#include "catalog/routing/change_rules.h"
#include "catalog/routing/planner.h"
#include "catalog/timetable/timetable.h"
#include "identity/accounts/identity.h"
#include "identity/audit_log/logbook.h"
#include "identity/oidc/sign_on.h"
#include "notify/outbox/outbox.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/http_server/server.h"
#include "platform/runtime/job_board.h"
#include "platform/runtime/worker_pool.h"
#include "retail/documents/invoice_terms.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "retail/payment/payment_counter.h"
#include "retail/waiting_room/admission_seal.h"
#include "retail/waiting_room/waiting_hall.h"
#include "sales/command/sale_limits.h"
#include "sales/pipeline/pipeline.h"
#include "sales/quota/quota_policies.h"
#include "sales/read_model/live_feed.h"
#include "sales/read_model/order_store.h"
#include "sales/read_model/projector.h"
#include "server/common/account_keys.h"
#include "server/common/live_counts.h"
#include "server/common/search_answers.h"
#include "server/common/wire_names.h"
#include "server/middleware/door.h"
#include "server/middleware/traffic.h"
#include "server/middleware/warden.h"

namespace chepiao {
class own_channels;
class watchman;
}  // namespace chepiao

namespace chepiao::api {

struct agency_cloud;  // api/agency/cloud.h

struct demo_account {
  std::string username;
  std::string password;
};

// What the web application is told about this service.
struct public_facts {
  std::string operator_name;
  std::string version;
  bool sample_data = false;  // the timetable is no operator's
  bool demo = false;
  std::vector<demo_account> demo_accounts;  // shown to everybody: only those of a demo
  std::string provider_zh = {};             // who else one can sign in with; empty: nobody
  std::string provider_en = {};
};

// All that endpoints work on. Fill the first part with designated initializers; the second part
// makes itself. Stop the server first, then the pipeline (both may still call into here), then end
// this, and after it pipeline, live feed, projector, store and identity.
struct context {
  timetable const& schedule;
  tariff const& prices;
  sale_limits limits;
  public_facts facts;
  pipeline& sales;
  live_feed& feed;
  projector& projected;
  order_store& orders;
  identity& people;
  clock& time;
  rng& chance;
  job_board& jobs;
  logbook& book;  // of what staff does
  warden& guard;
  waiting_hall& hall;
  hall_records const& hall_record;
  watchman& watch;
  std::function<void()> wake_jobs = {};  // after something was asked of the jobs
  change_rules changes = {};
  quota_policies const* quotas = nullptr;  // null: whoever comes first has what is free
  invoice_terms invoicing = {};
  payment_counter counter = {};
  oidc::sign_on* provider = nullptr;  // null: nobody else vouches for people
  // Asked for /metrics; may be empty (no figures of the server then).
  std::function<http::server_figures()> server_figures = {};
  outbound::outbox* letters = nullptr;  // null: there is no mail server
  own_channels* channels = nullptr;     // null: people are told by mail alone
  agency_cloud* agencies = nullptr;     // null: nobody sells for this operator

  wire_names names{schedule};
  account_keys keys{chance};
  search_answers searches{chance};
  planner plan{schedule, changes};
  traffic seen = {};
  door entrance{sales};
  ticket_seal seal{people.ticket_seed()};
  rail_seal rail{people.ticket_seed()};
  admission_seal admissions{people.hall_key()};
  // They end before what they work with.
  worker_pool readers{{.threads = 2, .queue_max = 256}};
  worker_pool planners{{.threads = 1, .queue_max = 64}};
  worker_pool printers{{.threads = 1, .queue_max = 32}};  // a page takes some milliseconds
  worker_pool signers{{.threads = 1, .queue_max = 256}};  // of what providers are asked
  worker_pool scribe{{.threads = 1, .queue_max = 64}};    // writes the logbook
  live_counts live{feed};
};

}  // namespace chepiao::api
