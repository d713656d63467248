#include "server/console/reports/report_routes.h"

#include <utility>

#include <fmt/format.h>

#include "back_office/reports/refusals.h"
#include "back_office/reports/report_file.h"
#include "back_office/reports/report_service.h"
#include "server/console/reports/report_query.h"
#include "server/console/reports/report_text.h"
#include "server/console/reports/schedule_routes.h"

namespace chepiao::api::admin {
namespace {

result<http::response> report_response(report_dependencies const& deps,
                                       http::request const& request,
                                       reports::report_kind kind) {
  auto const catalog = deps.catalog.current();
  auto const& schedule = catalog->schedule();
  auto const now = deps.time.now();
  auto const query = TRY(read_report_query(request, kind, schedule, schedule.today(now)));
  auto const up_to_date = deps.service.sums.catch_up();
  // A file cannot say that it is incomplete.
  if (query.format && !up_to_date) return refuse(refusal_code::report_not_ready);
  auto const report = TRY(deps.service.builder.build(query.request, *catalog));
  if (!query.format) {
    return private_json(200, report_json(query.request, report, up_to_date));
  }
  auto file = TRY(reports::render_report(
      query.request, report,
      {*query.format, query.language, schedule.operator_offset(now), deps.service.scratch}));
  auto out = private_json(200, std::move(file.bytes));
  out.content_type = sheets::content_type_of(*query.format);
  out.headers.emplace_back("Content-Disposition",
                           fmt::format("attachment; filename=\"{}\"", file.name));
  return out;
}

// What was read or exported, for the audit log: an export's file name, or a report's range.
std::string report_audit_summary(http::response const& response) {
  for (auto const& [name, value] : response.headers) {
    if (name == "Content-Disposition") {
      return value;
    }
  }
  auto const& body = response.content();
  return body.substr(0, body.find(",\"up_to_date\"")) + '}';
}

}  // namespace

route_table report_routes(report_dependencies const& deps) {
  auto table = report_schedule_routes(deps);
  for (auto const& definition : reports::report_definitions()) {
    table.push_back({"GET",
                     fmt::format("/api/v1/admin/reports/{}", definition.name),
                     {.access = needs(definition.permission),
                      .priority = urgency::browse,
                      .audit = {.mode = audit_mode::status_only, .summary = report_audit_summary}},
                     on_report_pool(deps, [kind = definition.kind](report_dependencies const& with,
                                                                   http::request const& request) {
                       return report_response(with, request, kind);
                     })});
  }
  return table;
}

}  // namespace chepiao::api::admin
