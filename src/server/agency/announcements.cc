#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/directory/text_rule.h"
#include "agency/service/cloud.h"
#include "agency/tasks/announcement_store.h"
#include "contract/agency_admin_activity.h"
#include "platform/base/await_result.h"
#include "platform/text/text.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"

// Announcements to agency users. Staff see those whose whole audience is within their reach.

namespace chepiao::api::agencies {
namespace {

// In characters.
constexpr auto kAnnouncementTitleMax = std::size_t{100};
constexpr auto kAnnouncementTextMax = std::size_t{2'000};

contract::AgencyAnnouncement announcement_json(request_context const& c,
                                               bureau::announcement const& one) {
  return {.announcement_id = std::to_string(one.id),
          .title = one.title,
          .text = one.text,
          .scopes = contract::list_of(scope_names(one.scopes)),
          .author = c.accounts.username_of(one.author).value_or(""),
          .recipients = one.recipients,
          .at = time_json(c, one.at)};
}

// Lines may end as on any system, and a tab counts as a space.
result<std::string> announcement_text(std::string_view given) {
  auto out = std::string{};
  for (auto i = std::size_t{0}; i < given.size(); ++i) {
    if (given.substr(i, 2) != "\r\n") {
      out += given[i] == '\r' ? '\n' : given[i] == '\t' ? ' ' : given[i];
    }
  }
  auto one_line = out;
  std::ranges::replace(one_line, '\n', ' ');
  TRY(offices::check_text(one_line, 1, kAnnouncementTextMax, "text"));
  return out;
}

// The scope that the body names, or else all that the caller administers.
result<std::vector<scope>> announcement_audience(request_context const& c,
                                                 optional_text const& name) {
  if (name) {
    auto const named = TRY(parsed(trimmed(*name), scope::parse, "scope"));
    if (caller_reach(c).covers(named)) return std::vector{named};
  } else if (auto all = caller_scopes(c); !all.empty()) {
    return all;
  }
  return refuse(refusal_code::not_allowed, "scope");
}

// The active users there, and the agency staff there, who need not be users themselves.
std::vector<account_id> recipients_within(request_context const& c,
                                          offices::reach const& audience) {
  auto out = std::set<account_id>{};
  auto const records = c.agencies->back.now();
  for (auto const* const each : records->members_within(audience)) {
    if (each->status == offices::member_status::active) {
      out.insert(each->account);
    }
  }
  auto const book = c.accounts.access().book();
  auto const sees_tasks = permission_of("listAgencyTasks");
  auto const now = c.time.now();
  for (auto const& each : book->grants()) {
    if (audience.covers(each.where) && book->may(each.holder, sees_tasks, each.where, now)) {
      out.insert(each.holder);
    }
  }
  return {out.begin(), out.end()};
}

result<bureau::announcement> visible_announcement(request_context const& c,
                                                  std::optional<std::uint64_t> id) {
  auto found = id ? c.agencies->tasks.announcements().find(*id) : std::nullopt;
  if (!found || !covers_scopes(caller_reach(c), found->scopes))
    return refuse(refusal_code::not_found);
  return *std::move(found);
}

result<contract::AgencyAnnouncements> list_announcements(
    request_context const& c, contract::ListAgencyAnnouncementsQuery const& query) {
  auto const reach = caller_reach(c);
  auto const place = TRY(page_at(query.before, query.limit));
  auto const found = c.agencies->tasks.announcements().list(
      [&](std::string_view scopes) { return covers_scopes(reach, scopes); }, place);
  return contract::AgencyAnnouncements{.announcements = rows_json(c, found.rows, announcement_json),
                                       .next = cursor_json(found.next)};
}

result<contract::AgencyAnnouncement> publish_announcement(
    request_context const& c, contract::AgencyAnnouncementDraft const& body) {
  auto draft = bureau::announcement{.author = c.caller};
  draft.title = pasted_text(body.title);
  TRY(offices::check_text(draft.title, 1, kAnnouncementTitleMax, "title"));
  draft.text = TRY(announcement_text(pasted_text(body.text)));
  auto const audience = TRY(announcement_audience(c, body.scope));
  draft.scopes = scopes_text(audience);
  auto recipients = recipients_within(c, offices::reach{audience});
  auto const id = TRY(await_result<std::uint64_t>([&](auto done) {
    c.agencies->tasks.announcements().publish(std::move(draft), std::move(recipients),
                                              std::move(done));
  }));
  auto const stored = TRY(visible_announcement(c, id));
  c.audit_summary = fmt::format("announcement {}: published to {}", id, stored.scopes);
  return announcement_json(c, stored);
}

result<void> withdraw_announcement(request_context const& c) {
  auto const id = TRY(visible_announcement(c, number_in(c.path()))).id;
  c.audit_summary = fmt::format("announcement {}: withdrawn", id);
  return await_result<void>(
      [&](auto done) { c.agencies->tasks.announcements().withdraw(id, std::move(done)); });
}

}  // namespace

void add_announcement_endpoints(endpoint_table& table) {
  add_scoped<op::listAgencyAnnouncements>(table, list_announcements);
  add_scoped<op::publishAgencyAnnouncement>(table, publish_announcement);
  add_scoped<op::withdrawAgencyAnnouncement>(table, withdraw_announcement);
}

}  // namespace chepiao::api::agencies
