#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "agency/directory/back_office.h"
#include "agency/host/host.h"
#include "agency/signing/verifier.h"
#include "agency/tasks/bureau.h"
#include "platform/crypto/cipher.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/worker_pool.h"
#include "server/agency/agencies.h"
#include "server/agency/call_log.h"
#include "server/agency/call_quota.h"
#include "server/agency/copied_log.h"
#include "server/agency/grant_reminder.h"
#include "server/agency/host_offices.h"
#include "server/agency/machine_zones.h"
#include "server/agency/news_board.h"
#include "server/agency/office_caretakers.h"
#include "server/agency/planned_tasks.h"
#include "server/agency/screen_log.h"
#include "server/agency/signed_callbacks.h"
#include "server/agency/trace_file.h"
#include "server/agency/turns.h"

namespace chepiao::api {

// All that the agencies' endpoints work on. Members need those before them.
struct agency_cloud {
  explicit agency_cloud(agency_parts);
  ~agency_cloud();

  agency_parts const with;
  offices::back_office back;  // offices, users, terminals, API keys, prices, settings
  cipher seal;                // of tasks' parameters and results
  cloud::copied_log log;
  cloud::machine_zones zones;
  cloud::signed_callbacks callbacks;
  cloud::planned_tasks planned;
  cloud::news_board news;
  cloud::office_caretakers caretakers;

  // Of who asks: programs of users, and terminals. Before the bureau, which begins an epoch.
  signing::verifier users;
  signing::verifier terminals;
  cloud::call_quota quota;
  cloud::trace_file traces;
  cloud::call_log calls{traces};
  cloud::screen_log screens;

  bureau::task_bureau tasks;
  cloud::host_offices host_offices;
  host::sessions host_sessions;

  std::mutex telling_settings;  // settings_in_force.h
  cloud::grant_reminder reminder;

  cloud::turns turns;  // of what the scribe writes
  // They end before what they work with.
  worker_pool scribe{{.threads = 1, .queue_max = 64}};    // writes files, which takes long
  worker_pool desk{{.threads = 4, .queue_max = 1024}};    // reads databases, waits for the bureau
  worker_pool typists{{.threads = 4, .queue_max = 512}};  // host commands
  bell_thread tracer{"agency-traces"};                    // writes down calls and screens
};

}  // namespace chepiao::api
