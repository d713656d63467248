#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "agency/service/alert_audience.h"
#include "agency/service/cloud.h"
#include "agency/service/disruption_audience.h"
#include "agency/service/notice_text.h"
#include "agency/service/numbers.h"
#include "agency/tasks/alert_batch.h"
#include "agency/tasks/disruption_store.h"
#include "agency/tasks/notice_preferences.h"
#include "contract/agency_activity.h"
#include "identity/accounts/reach.h"
#include "notify/outbox/outbox.h"
#include "platform/base/await_result.h"
#include "platform/base/enum_table.h"
#include "platform/text/json_fields.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// The caller's inbox and notification preferences.

namespace chepiao::api::agencies {
namespace {

// In the order of the enum.
constexpr auto kNoticeKindNames = std::to_array<std::string_view>(
    {"task_done", "task_failed", "task_uncertain", "low_balance", "endpoint_disabled",
     "terminal_offline", "schedule_refused", "task_manual", "office_ending", "announcement",
     "alert_terminal_offline", "alert_task_failed", "alert_task_uncertain", "alert_task_done",
     "alert_low_balance", "alert_application", "disruption"});

// Emails use the same text without the names, which must not reach their outbox.
void add_passenger_names(request_context const& c,
                         bureau::notice const& what,
                         agency::notice_text& words) {
  auto const id = cloud::number_in(what.subject);
  auto row = id ? c.agencies->tasks.disruptions().find(*id) : std::nullopt;
  if (!row) return;
  auto named = agency::with_passenger_names(*c.agencies, *std::move(row));
  words.text_zh = std::move(named.text_zh);
  words.text_en = std::move(named.text_en);
}

result<contract::AgencyNotices> list_inbox(request_context const& c,
                                           contract::ListTaskNoticesQuery const& query) {
  auto const place = TRY(page_at(query.before, query.limit));
  auto& notices = c.agencies->tasks.notices();
  auto const found = notices.list(c.caller, query.unread == "true", place);
  auto out = contract::AgencyNotices{
      .notices = {}, .next = cursor_json(found.next), .unread = notices.unread(c.caller)};
  for (auto const& each : found.rows) {
    auto words = agency::describe_notice(*c.agencies, each);
    if (!words) continue;
    auto const is_disruption = each.kind == bureau::notice_kind::disruption;
    if (is_disruption) add_passenger_names(c, each, *words);
    auto const& subject = is_disruption ? words->reference : each.subject;
    out.notices.push_back({.notice_id = std::to_string(each.id),
                           .kind = enum_entry(kNoticeKindNames, each.kind),
                           .task_id = id_json(each.task),
                           .terminal_id = id_json(each.terminal),
                           .subject = bureau::is_alert(each.kind)
                                          ? member_name(c, bureau::alert_user(each))
                                          : subject,
                           .title_zh = words->title_zh,
                           .title_en = words->title_en,
                           .text_zh = words->text_zh,
                           .text_en = words->text_en,
                           .at = time_json(c, each.at),
                           .read = each.is_read,
                           .count = each.count,
                           .pnr = words->is_pnr ? optional_text{subject} : optional_text{},
                           .superseded = contract::only_if(is_disruption, words->is_superseded)});
  }
  return out;
}

result<contract::AgencyNoticesLeft> mark_inbox_read(request_context const& c,
                                                    contract::AgencyNoticesRead const& body) {
  if (body.notice_id && body.up_to) return refuse(refusal_code::invalid_field, "up_to");
  auto const id = TRY(body.notice_id ? parsed(*body.notice_id, number_in, "notice_id")
                                     : parsed(body.up_to.value_or(""), number_in, "up_to"));
  auto& notices = c.agencies->tasks.notices();
  auto const unread = TRY(await_result<std::uint64_t>([&](auto done) {
    body.notice_id ? notices.mark_one_read(c.caller, id, std::move(done))
                   : notices.mark_read(c.caller, id, std::move(done));
  }));
  return contract::AgencyNoticesLeft{.unread = unread};
}

std::string_view email_status(request_context const& c) {
  if (c.mail == nullptr) {
    return "not_configured";
  }
  auto const user = reach_of(c.accounts, c.mail, c.caller, outbound::message_subject::work);
  return user.gets_messages() ? "ready" : "unconfirmed";
}

result<contract::AgencyNoticePreferences> get_notice_preferences(request_context const& c) {
  auto const channels = c.agencies->tasks.preferences().of(c.caller);
  auto out =
      contract::AgencyNoticePreferences{.kinds = {}, .alerts = {}, .email_status = email_status(c)};
  for (auto i = std::size_t{0}; i < channels.size(); ++i) {
    auto const kind = static_cast<bureau::notice_kind>(i);
    auto const [page, email] = channels.at(i);
    if (!bureau::is_alert(kind)) {
      out.kinds.push_back({.kind = kNoticeKindNames.at(i),
                           .page = page,
                           .email = email,
                           .required = bureau::is_required(kind)});
    } else if (agency::is_offered_alert(*c.agencies->back.now(), *c.accounts.access().book(),
                                        c.caller, kind, c.time.now())) {
      out.alerts.push_back({.kind = kNoticeKindNames.at(i), .page = page, .email = email});
    }
  }
  return out;
}

result<contract::AgencyNoticePreferences> set_notice_preferences(
    request_context const& c, contract::AgencyNoticePreferenceChanges const& body) {
  auto changes = std::map<bureau::notice_kind, bureau::notice_channels>{};
  for (auto const& each : body.kinds) {
    auto const path = path_in("kinds", changes.size());
    auto const kind = enum_parser<bureau::notice_kind>(kNoticeKindNames)(each.kind);
    if (!kind || changes.contains(*kind)) {
      return refuse(refusal_code::invalid_field, path + ".kind");
    }
    if (bureau::is_required(*kind) && !each.page) {
      return refuse(refusal_code::invalid_field, path + ".page");
    }
    changes[*kind] = {.on_page = each.page, .by_email = each.email};
  }
  TRY(await_result<void>([&](auto done) {
    c.agencies->tasks.preferences().set(c.caller, std::move(changes), std::move(done));
  }));
  return get_notice_preferences(c);
}

}  // namespace

void add_notice_endpoints(endpoint_table& table) {
  add_scoped<op::listTaskNotices>(table, list_inbox);
  add_scoped<op::readTaskNotices>(table, mark_inbox_read);
  add_scoped<op::getNoticePreferences>(table, get_notice_preferences);
  add_scoped<op::setNoticePreferences>(table, set_notice_preferences);
}

}  // namespace chepiao::api::agencies
