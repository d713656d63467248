#include "agency/service/figures.h"

#include "agency/service/cloud.h"

namespace chepiao::api {

agency_figures figures_of(agency_cloud const& all) {
  auto const work = all.tasks.figures();
  auto const typed = all.host_sessions.count();
  return {.tasks = {{"pending", work.tasks.pending},
                    {"assigned", work.tasks.assigned},
                    {"running", work.tasks.running},
                    {"uncertain", work.tasks.uncertain},
                    {"manual", work.tasks.manual}},
          .terminals_online = work.tasks.online,
          .polls_waiting = work.polls_waiting,
          .durable_seq = work.durable_seq,
          .requests_waiting = work.queue_depth,
          .requests_shed = work.shed,
          .host_sessions = typed.sessions,
          .host_commands = typed.commands,
          .host_refusals = typed.refused,
          .failures = all.desk.failures() + all.typists.failures() + all.scribe.failures(),
          .faults = all.calls.faults()};
}

}  // namespace chepiao::api
