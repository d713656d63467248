#include "server/agency/announcements.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "agency/directory/text_rule.h"
#include "agency/service/cloud.h"
#include "agency/service/numbers.h"
#include "agency/service/told_by.h"
#include "agency/tasks/announcement_store.h"
#include "identity/accounts/access_control.h"
#include "server/agency/staff_scopes.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// In characters.
constexpr auto kAnnouncementTitleMax = std::size_t{100};
constexpr auto kAnnouncementTextMax = std::size_t{2'000};
constexpr auto kPastedBlanks = " \t\r\n";

json::object announcement_json(asking const& a, bureau::announcement const& one) {
  return {{"announcement_id", std::to_string(one.id)},
          {"title", one.title},
          {"text", one.text},
          {"scopes", json::value_from(scope_names(one.scopes))},
          {"author", a.all.with.people.username_of(one.author).value_or("")},
          {"recipients", one.recipients},
          {"at", time_text(a.all, one.at)}};
}

// Lines may end as on any system, and a tab counts as a space.
result<std::string> read_announcement_text(json_fields const& fields) {
  auto const given = trimmed(trim(TRY(fields.text("text", kBodyBytesMax)), kPastedBlanks));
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
result<std::vector<scope>> read_audience(asking const& a, json_fields const& fields) {
  if (fields.has("scope")) {
    auto const named = scope::parse(trimmed(TRY(fields.text("scope", kWordMax))));
    if (!named) return refuse(refusal_code::invalid_field, "scope");
    if (!a.over.covers(*named)) return refuse(refusal_code::not_allowed, "scope");
    return std::vector{*named};
  }
  auto out = scopes_with(a.all, a.who, "publishAgencyAnnouncement");
  if (out.empty()) return refuse(refusal_code::not_allowed, "scope");
  return out;
}

// The active users there, and the agency staff there, who need not be users themselves.
std::vector<account_id> recipients_within(asking const& a, offices::reach const& audience) {
  auto out = std::set<account_id>{};
  auto const records = a.all.back.now();
  for (auto const* const each : records->members_within(audience)) {
    if (each->status == offices::member_status::active) {
      out.insert(each->account);
    }
  }
  auto const book = a.all.with.people.access().book();
  auto const sees_tasks = permission_of("listAgencyTasks");
  auto const now = a.all.with.time.now();
  for (auto const& each : book->grants()) {
    if (audience.covers(each.where) && book->may(each.holder, sees_tasks, each.where, now)) {
      out.insert(each.holder);
    }
  }
  return {out.begin(), out.end()};
}

result<bureau::announcement> visible_announcement(asking const& a,
                                                  std::optional<std::uint64_t> id) {
  auto found = id ? a.all.tasks.announcements().find(*id) : std::nullopt;
  if (!found || !covers_scopes(a.over, found->scopes)) return refuse(refusal_code::not_found);
  return *std::move(found);
}

}  // namespace

result<told> list_announcements(asking const& a) {
  auto const found = a.all.tasks.announcements().list(
      [&](std::string_view scopes) { return covers_scopes(a.over, scopes); },
      TRY(place_in(a.request)));
  auto rows = json::array{};
  for (auto const& each : found.rows) {
    rows.push_back(announcement_json(a, each));
  }
  return told{.body = paged("announcements", std::move(rows), found.next)};
}

result<told> publish_announcement(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  TRY(fields.only({"title", "text", "scope"}));
  auto draft = bureau::announcement{.author = a.who};
  draft.title = trimmed(trim(TRY(fields.text("title", kBodyBytesMax)), kPastedBlanks));
  TRY(offices::check_text(draft.title, 1, kAnnouncementTitleMax, "title"));
  draft.text = TRY(read_announcement_text(fields));
  auto const audience = TRY(read_audience(a, fields));
  draft.scopes = scopes_text(audience);
  auto recipients = recipients_within(a, offices::reach{audience});
  auto const id = TRY(told_by<std::uint64_t>([&](auto done) {
    a.all.tasks.announcements().publish(std::move(draft), std::move(recipients), std::move(done));
  }));
  auto const stored = TRY(visible_announcement(a, id));
  return told{.body = announcement_json(a, stored),
              .status = 201,
              .changed = fmt::format("announcement {}: published to {}", id, stored.scopes)};
}

result<told> withdraw_announcement(asking const& a) {
  auto const id = TRY(visible_announcement(a, number_in(a.capture()))).id;
  TRY(told_by<void>([&](auto done) { a.all.tasks.announcements().withdraw(id, std::move(done)); }));
  return told{.changed = fmt::format("announcement {}: withdrawn", id)};
}

}  // namespace chepiao::api::cloud
