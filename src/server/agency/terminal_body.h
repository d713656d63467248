#pragma once

#include <optional>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/terminal_talk.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"

namespace chepiao::api {
struct agency_cloud;
}

// What terminals say in their requests. Refusals: as parse_body, invalid_field, unknown_job.

namespace chepiao::api::cloud {

struct task_question {
  bureau::poll poll;
  bool wants_list = false;
};
result<task_question> read_question(http::request const&, agency::terminal_id);
result<bureau::task_report> read_report(http::request const&, agency::terminal_id);
result<bureau::result_part> read_part(http::request const&, agency::terminal_id);

// Written down for those who look after it: how busy the machine is and what it shows, and which
// program it runs. The first tells the leases that it is at work on, if it says so.
result<std::optional<std::vector<agency::lease_id>>> note_heartbeat(agency_cloud&,
                                                                    agency::terminal_id,
                                                                    http::request const&);
result<void> note_program(agency_cloud&, agency::terminal_id, http::request const&);

}  // namespace chepiao::api::cloud
