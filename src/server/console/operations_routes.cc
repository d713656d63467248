#include "server/console/operations_routes.h"

#include <functional>

namespace chepiao::api::admin {

route_table operations_routes(operations_dependencies const& deps) {
  auto const job_list = list_jobs{deps.schedule, deps.jobs, deps.time};
  auto const audit_job = audit_rule{audit_mode::with_response, std::bind_front(seen_job, job_list)};
  return {
      {"GET",
       "/api/v1/admin/jobs",
       {.access = needs("listJobs"), .priority = urgency::money},
       job_list},
      {"POST",
       "/api/v1/admin/jobs/{name}/run",
       {.access = needs("runJob"), .priority = urgency::money, .audit = audit_job},
       drive_job{drive_job::what::run, job_list, deps.wake_jobs}},
      {"POST",
       "/api/v1/admin/jobs/{name}/pause",
       {.access = needs("pauseJob"), .priority = urgency::money, .audit = audit_job},
       drive_job{drive_job::what::pause, job_list, {}}},
      {"POST",
       "/api/v1/admin/jobs/{name}/resume",
       {.access = needs("resumeJob"), .priority = urgency::money, .audit = audit_job},
       drive_job{drive_job::what::resume, job_list, deps.wake_jobs}},
      {"GET",
       "/api/v1/admin/watched",
       {.access = needs("listWatched"), .priority = urgency::money},
       list_watched{deps.schedule, deps.accounts, deps.abuse, deps.time, deps.readers}},
      {"POST",
       "/api/v1/admin/watched/{id}/excuse",
       {.access = needs("excuseAccount"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       excuse_account{deps.abuse, deps.time, deps.store_exemption, deps.readers}},
      {"GET",
       "/api/v1/admin/letters",
       {.access = needs("listLetters"), .priority = urgency::money},
       list_letters{deps.schedule, deps.mail, deps.readers}},
      {"POST",
       "/api/v1/admin/letters/{id}/retry",
       {.access = needs("retryLetter"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       drive_letter{drive_letter::what::retry, deps.mail}},
      {"POST",
       "/api/v1/admin/letters/{id}/drop",
       {.access = needs("dropLetter"),
        .priority = urgency::money,
        .audit = {audit_mode::with_response}},
       drive_letter{drive_letter::what::drop, deps.mail}},
      {"GET",
       "/api/v1/admin/logbook",
       {.access = needs("getLogbook"), .priority = urgency::money},
       get_logbook{deps.schedule, deps.accounts, deps.audit_log, deps.readers}},
      {"GET",
       "/api/v1/admin/logbook/checkpoint",
       {.access = needs("getLogbookCheckpoint"), .priority = urgency::money},
       get_checkpoint{deps.accounts, deps.audit_log, deps.readers}},
  };
}

}  // namespace chepiao::api::admin
