#pragma once

#include <optional>
#include <vector>

#include "agency/dispatch/ids.h"
#include "agency/tasks/terminal_talk.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "server/agency/terminal_screens.h"

namespace chepiao::api {
struct agency_cloud;
}

// What terminals say in their requests. Refusals: as parse_body, invalid_field, unknown_job.

namespace chepiao::api::cloud {

struct task_question {
  bureau::poll poll;
  bool wants_list = false;
};
result<task_question> read_question(agency_cloud&, agency::terminal_id, http::request const&);

struct report_body {
  bureau::task_report report{};
  result<screen_upload> screen{};  // a bad screen does not cost the report
};
result<report_body> read_report(agency_cloud&, agency::terminal_id, http::request const&);
result<bureau::result_part> read_part(http::request const&, agency::terminal_id);

struct heartbeat_body {
  std::optional<std::vector<agency::lease_id>> leases{};
  result<screen_upload> screen{};  // refused only if the server has no room for it
};

// Written down for those who look after it: how busy the machine is and what it shows, and which
// program it runs. The first tells the leases that it is at work on, if it says so.
result<heartbeat_body> note_heartbeat(agency_cloud&, agency::terminal_id, http::request const&);
// Blocks, to store the features that the program declares.
result<void> note_program(agency_cloud&, agency::terminal_id, http::request const&);

}  // namespace chepiao::api::cloud
