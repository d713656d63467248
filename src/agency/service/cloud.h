#pragma once

#include <array>
#include <functional>
#include <memory>
#include <mutex>

#include "agency/directory/back_office.h"
#include "agency/host/host.h"
#include "agency/service/agencies.h"
#include "agency/service/call_log.h"
#include "agency/service/call_quota.h"
#include "agency/service/change_feed.h"
#include "agency/service/disruption_feed.h"
#include "agency/service/grant_reminder.h"
#include "agency/service/host_offices.h"
#include "agency/service/machine_zones.h"
#include "agency/service/office_caretakers.h"
#include "agency/service/planned_tasks.h"
#include "agency/service/screen_images.h"
#include "agency/service/screen_log.h"
#include "agency/service/shared_nonces.h"
#include "agency/service/signed_callbacks.h"
#include "agency/service/task_fares.h"
#include "agency/service/trace_file.h"
#include "agency/service/turns.h"
#include "agency/signing/verifier.h"
#include "agency/tasks/bureau.h"
#include "platform/crypto/cipher.h"
#include "platform/journal/archived_log.h"
#include "platform/runtime/bell_thread.h"
#include "platform/runtime/worker_pool.h"

namespace chepiao::api {

// All that the agencies' endpoints work on. Members need those before them.
struct agency_cloud {
  explicit agency_cloud(agency_parts);
  ~agency_cloud();

  agency_parts const with;
  offices::back_office back;  // offices, users, terminals, API keys, prices, settings
  cipher seal;                // of tasks' parameters and results
  std::unique_ptr<journal::archived_log> const log;
  cloud::machine_zones zones;
  cloud::signed_callbacks callbacks;
  cloud::planned_tasks planned;
  agency::change_feed changes;
  cloud::office_caretakers caretakers;

  // Of who asks: programs of users, and terminals. Before the bureau, which begins an epoch.
  cloud::shared_nonces nonces;
  signing::verifier users;
  signing::verifier terminals;
  cloud::call_quota quota;
  cloud::trace_file traces;
  cloud::call_log calls{traces};
  cloud::screen_log screens;
  agency::screen_images images{with.files, with.data_folder / "agency" / "screens", seal};

  bureau::task_bureau tasks;
  cloud::task_fares fares{*this};
  std::array<std::mutex, 64> sale_locks;  // account_sales.h
  std::mutex billing_lock;                // billing_accounts.h: one charge at a time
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
  bell_thread mailer{"agency-mail"};                      // sends notification emails
  agency::disruption_feed disruptions{*this};
};

}  // namespace chepiao::api
