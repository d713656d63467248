#include "server/console/reports/schedule_routes.h"

#include <algorithm>
#include <utility>

#include "back_office/reports/report_file.h"
#include "back_office/reports/report_service.h"
#include "identity/accounts/email_address.h"
#include "platform/crypto/hash.h"
#include "platform/text/ascii.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"
#include "platform/text/json_text.h"
#include "platform/text/typed_text.h"
#include "server/common/caller.h"
#include "server/common/json_body.h"
#include "server/console/reports/report_query.h"

namespace chepiao::api::admin {
namespace {

namespace json = boost::json;
using reports::report_schedule;

constexpr auto kScheduleIdMax = std::size_t{64};
constexpr auto kScheduleNameMax = std::size_t{80};  // characters
constexpr auto kRecipientsMax = std::size_t{20};
// In the order of period_length.
constexpr auto kFrequencies = std::to_array<std::string_view>({"daily", "weekly", "monthly"});

bool is_schedule_id(std::string_view id) {
  return !id.empty() && id.size() <= kScheduleIdMax &&
         id.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string_view::npos;
}

result<std::vector<std::string>> read_recipients(json_fields const& body) {
  auto const& list = *TRY(body.list("recipients", 1, kRecipientsMax));
  auto out = std::vector<std::string>{};
  for (auto i = std::size_t{0}; i < list.size(); ++i) {
    auto const* const typed = list[i].if_string();
    if (typed == nullptr) return refuse(refusal_code::invalid_field, path_in("recipients", i));
    auto address = normal_email(*typed);
    if (!address) return refuse(address.error().code, path_in("recipients", i));
    if (std::ranges::none_of(
            out, [&](auto const& known) { return equals_ignoring_case(known, *address); })) {
      out.push_back(*std::move(address));
    }
  }
  return out;
}

result<report_schedule> read_schedule(http::request const& request) {
  auto out = report_schedule{};
  out.id = request.captures.at(0);
  if (!is_schedule_id(out.id)) return refuse(refusal_code::invalid_field, "id");
  auto memory = json_memory{};
  auto const object = TRY(parse_body(request, memory));
  auto const body = json_fields{object, ""};
  TRY(body.only({"name", "report", "frequency", "format", "lang", "recipients"}));
  out.name = visible_text(blank_controls(TRY(body.text("name", 4 * kScheduleNameMax))));
  if (out.name.empty() || character_count(out.name) > kScheduleNameMax) {
    return refuse(refusal_code::invalid_field, "name");
  }
  auto const report = reports::report_named(TRY(body.text("report", 32)));
  if (!report) return refuse(refusal_code::invalid_field, "report");
  out.report = *report;
  auto const frequency = TRY(body.text("frequency", 16));
  out.frequency = TRY(enum_named<reports::period_length>(kFrequencies, frequency, "frequency"));
  auto const format = sheets::format_named(TRY(body.text("format", 8)));
  if (!format) return refuse(refusal_code::invalid_field, "format");
  out.format = *format;
  auto const language = TRY(body.text("lang", 8));
  out.language = TRY(enum_named<sheets::language>(kReportLanguages, language, "lang"));
  out.recipients = TRY(read_recipients(body));
  return out;
}

json::object period_json(reports::day_range days) {
  return {{"from", to_text(days.from)}, {"until", to_text(days.until)}};
}

json::object schedule_json(report_dependencies const& deps, report_schedule const& s) {
  auto const& mailer = deps.service.mailer;
  auto const owner = deps.accounts.username_of(s.owner);
  auto const catalog = deps.catalog.current();
  auto last_sent_at = json::value{};
  if (s.last_sent_at) {
    last_sent_at =
        to_rfc3339(*s.last_sent_at, catalog->schedule().operator_offset(*s.last_sent_at));
  }
  return {{"schedule_id", s.id},
          {"name", s.name},
          {"report", reports::definition_of(s.report).name},
          {"frequency", kFrequencies.at(std::to_underlying(s.frequency))},
          {"format", reports::format_name(s.format)},
          {"lang", kReportLanguages.at(std::to_underlying(s.language))},
          {"recipients", json::array(s.recipients.begin(), s.recipients.end())},
          {"owner", owner ? json::value(*owner) : json::value()},
          {"status", mailer.is_active(s) ? "active" : "stopped"},
          {"next_period", period_json(mailer.next_period(s))},
          {"last_sent_at", std::move(last_sent_at)}};
}

result<http::response> list_schedules(report_dependencies const& deps, http::request const&) {
  auto all = json::array{};
  for (auto const& each : deps.service.mailer.list()) {
    all.emplace_back(schedule_json(deps, each));
  }
  return private_json(200,
                      json::serialize(json::object{{"schedules", std::move(all)},
                                                   {"can_send", deps.service.mailer.can_send()}}));
}

result<http::response> put_schedule(report_dependencies const& deps, http::request const& request) {
  auto schedule = TRY(read_schedule(request));
  schedule.owner = TRY(account_of(deps.accounts, request));
  auto const saved = TRY(deps.service.mailer.save(std::move(schedule)));
  return private_json(200, json::serialize(schedule_json(deps, saved)));
}

result<http::response> delete_schedule(report_dependencies const& deps,
                                       http::request const& request) {
  TRY(deps.service.mailer.remove(request.captures.at(0)));
  return no_content();
}

result<http::response> send_schedule(report_dependencies const& deps,
                                     http::request const& request) {
  auto const caller = TRY(account_of(deps.accounts, request));
  auto const key = fmt::format("{} {}", std::to_underlying(caller), TRY(idempotency_key(request)));
  auto const days = TRY(deps.service.mailer.send_now(request.captures.at(0), caller,
                                                     to_hex(sha256_of(bytes_of(key)))));
  return private_json(202, json::serialize(period_json(days)));
}

// Names and addresses stay out of the audit log.
audit_snapshot schedule_snapshot(report_dependencies const& deps) {
  return [&store = deps.service.schedules](http::request const& request) {
    auto const s = store.find(request.captures.at(0));
    return s ? fmt::format("{}, {}, {}, {} recipients", reports::definition_of(s->report).name,
                           kFrequencies.at(std::to_underlying(s->frequency)),
                           reports::format_name(s->format), s->recipients.size())
             : std::string{};
  };
}

}  // namespace

route_table report_schedule_routes(report_dependencies const& deps) {
  auto const change = audit_rule{audit_mode::without_bodies, schedule_snapshot(deps)};
  return {
      {"GET",
       "/api/v1/admin/report-schedules",
       {.access = needs("listReportSchedules"),
        .priority = urgency::browse,
        .audit = {audit_mode::status_only}},
       on_report_pool(deps, list_schedules)},
      {"PUT",
       "/api/v1/admin/report-schedules/{id}",
       {.access = needs("putReportSchedule"), .priority = urgency::browse, .audit = change},
       on_report_pool(deps, put_schedule),
       kBodyBytesMax},
      {"DELETE",
       "/api/v1/admin/report-schedules/{id}",
       {.access = needs("deleteReportSchedule"), .priority = urgency::browse, .audit = change},
       on_report_pool(deps, delete_schedule)},
      {"POST",
       "/api/v1/admin/report-schedules/{id}/send",
       {.access = needs("sendScheduledReport"), .priority = urgency::browse, .audit = change},
       on_report_pool(deps, send_schedule)},
  };
}

}  // namespace chepiao::api::admin
