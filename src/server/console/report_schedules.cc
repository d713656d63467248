#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "back_office/reports/report_file.h"
#include "back_office/reports/report_service.h"
#include "contract/reports.h"
#include "identity/accounts/email_address.h"
#include "platform/base/enum_table.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "platform/text/json_fields.h"
#include "platform/text/typed_text.h"
#include "server/common/caller.h"
#include "server/console/endpoints.h"
#include "server/endpoint/conversions.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {
namespace {

constexpr auto kScheduleIdMax = std::size_t{64};
constexpr auto kScheduleNameMax = std::size_t{80};  // characters
// In the order of period_length.
constexpr auto kFrequencies = std::to_array<std::string_view>({"daily", "weekly", "monthly"});

bool is_schedule_id(std::string_view id) {
  return !id.empty() && id.size() <= kScheduleIdMax &&
         id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

result<std::vector<std::string>> report_recipients(std::vector<contract::text> const& typed) {
  auto out = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < typed.size(); ++i) {
    auto address = normal_email(typed[i]);
    if (!address) return refuse(address.error().code, path_in("recipients", i));
    auto const is_same = [&](auto const& known) { return equals_ignoring_case(known, *address); };
    if (std::ranges::none_of(out, is_same)) out.push_back(*std::move(address));
  }
  return out;
}

contract::ReportSchedule report_schedule_json(request_context const& c,
                                              reports::report_schedule const& s) {
  auto const next = c.reports.mailer.next_period(s);
  return {.schedule_id = s.id,
          .name = s.name,
          .report = reports::definition_of(s.report).name,
          .frequency = enum_entry(kFrequencies, s.frequency),
          .format = reports::format_name(s.format),
          .lang = language_code(s.language),
          .recipients = contract::list_of(s.recipients),
          .owner = c.accounts.username_of(s.owner),
          .status = c.reports.mailer.is_active(s) ? "active" : "stopped",
          .next_period = {next.from, next.until},
          .last_sent_at = s.last_sent_at.transform([&](instant at) {
            return contract::timestamp::whole_seconds(at, c.schedule.operator_offset(at));
          })};
}

result<contract::ReportSchedules> list_report_schedules(request_context const& c) {
  auto const convert = [&](auto const& each) { return report_schedule_json(c, each); };
  return contract::ReportSchedules{.schedules = contract::list_of(c.reports.mailer.list(), convert),
                                   .can_send = c.reports.mailer.can_send()};
}

result<contract::ReportSchedule> put_report_schedule(
    request_context const& c, result<contract::NewReportSchedule> const& input) {
  if (!is_schedule_id(c.path())) return refuse(refusal_code::invalid_field, "id");
  auto const body = TRY(input);
  auto s = reports::report_schedule{};
  s.id = c.path();
  s.name = visible_text(blank_controls(body.name));
  if (s.name.empty() || character_count(s.name) > kScheduleNameMax) {
    return refuse(refusal_code::invalid_field, "name");
  }
  s.report = reports::report_named(body.report).value();
  s.frequency =
      TRY(parsed(body.frequency, enum_parser<reports::period_length>(kFrequencies), "frequency"));
  s.format = sheets::format_named(body.format).value();
  s.language = language_from_code<sheets::language>(body.lang);
  s.recipients = TRY(report_recipients(body.recipients));
  s.owner = c.caller;
  return report_schedule_json(c, TRY(c.reports.mailer.save(std::move(s))));
}

result<void> delete_report_schedule(request_context const& c) {
  return c.reports.mailer.remove(c.path());
}

result<contract::ReportDays> send_scheduled_report(request_context const& c) {
  auto const key =
      fmt::format("{} {}", std::to_underlying(c.caller), TRY(idempotency_key(c.request)));
  auto const days =
      TRY(c.reports.mailer.send_now(c.path(), c.caller, to_hex(sha256_of(bytes_of(key)))));
  return contract::ReportDays{days.from, days.until};
}

// Names and addresses stay out of the audit log.
std::string report_schedule_snapshot(request_context const& c) {
  auto const s = c.reports.schedules.find(c.path());
  return s ? fmt::format("{}, {}, {}, {} recipients", reports::definition_of(s->report).name,
                         enum_entry(kFrequencies, s->frequency), reports::format_name(s->format),
                         s->recipients.size())
           : std::string{};
}

}  // namespace

void add_report_schedule_endpoints(endpoint_table& table) {
  table.add<op::listReportSchedules>(list_report_schedules);
  table.add<op::putReportSchedule>(put_report_schedule, {report_schedule_snapshot});
  table.add<op::deleteReportSchedule>(delete_report_schedule, {report_schedule_snapshot});
  table.add<op::sendScheduledReport>(send_scheduled_report, {report_schedule_snapshot});
}

}  // namespace chepiao::api::console
