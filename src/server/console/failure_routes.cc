#include "server/console/failure_routes.h"

#include <string>

#include "platform/text/json_text.h"
#include "server/common/answers.h"

namespace chepiao::api::admin {
namespace {

void append_failure(std::string& out, timetable const& schedule, service_failures::entry const& e) {
  out += "{\"service\":";
  append_quoted(out, e.latest.service);
  out += ",\"operation\":";
  append_quoted(out, e.latest.operation);
  out += ",\"reason\":";
  append_quoted(out, name_of(e.latest.reason));
  out += ",\"message\":";
  append_quoted(out, e.latest.message);
  out += ",\"count\":";
  append_number(out, e.count);
  out += ",\"first_at\":";
  append_time(out, e.first_at, schedule.operator_offset(e.first_at));
  out += ",\"last_at\":";
  append_time(out, e.last_at, schedule.operator_offset(e.last_at));
  out += '}';
}

}  // namespace

route_table failure_routes(timetable const& schedule, service_failures const& failures) {
  auto const list = [&schedule, &failures](http::request const&, reply_to reply) {
    auto out = std::string{"{\"failures\":["};
    for (auto const& each : failures.entries()) {
      out += out.back() == '[' ? "" : ",";
      append_failure(out, schedule, each);
    }
    reply->respond(private_json(200, out + "]}"));
  };
  return {{"GET",
           "/api/v1/admin/service-failures",
           {.access = needs("listServiceFailures"), .priority = urgency::money},
           list}};
}

}  // namespace chepiao::api::admin
