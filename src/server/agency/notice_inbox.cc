#include "server/agency/notice_inbox.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include <boost/json.hpp>

#include "agency/service/cloud.h"
#include "agency/service/notice_text.h"
#include "agency/service/numbers.h"
#include "agency/service/told_by.h"
#include "agency/tasks/notice_preferences.h"
#include "identity/accounts/account_desk.h"
#include "server/agency/task_text.h"
#include "server/common/json_body.h"

namespace chepiao::api::cloud {
namespace {

namespace json = boost::json;

// In the order of the enum.
constexpr auto kNoticeKindNames = std::to_array<std::string_view>(
    {"task_done", "task_failed", "task_uncertain", "low_balance", "endpoint_disabled",
     "terminal_offline", "schedule_refused", "task_manual", "office_ending", "announcement"});
static_assert(kNoticeKindNames.size() == bureau::kNoticeKinds);

json::object notice_json(asking const& a,
                         bureau::notice const& n,
                         agency::notice_text const& words) {
  return {{"notice_id", std::to_string(n.id)},
          {"kind", kNoticeKindNames.at(std::to_underlying(n.kind))},
          {"task_id", n.task == agency::task_id{} ? json::value{} : json::value(text_of(n.task))},
          {"terminal_id",
           n.terminal == agency::terminal_id{} ? json::value{} : json::value(text_of(n.terminal))},
          {"subject", n.subject},
          {"title_zh", words.title_zh},
          {"title_en", words.title_en},
          {"text_zh", words.text_zh},
          {"text_en", words.text_en},
          {"at", time_text(a.all, n.at)},
          {"read", n.is_read}};
}

std::string_view email_status(asking const& a) {
  if (a.all.with.mail == nullptr) {
    return "not_configured";
  }
  auto const profile = a.all.with.people.accounts().profile_of(a.who);
  return profile && profile->is_email_confirmed ? "ready" : "unconfirmed";
}

using preference_changes = std::map<bureau::notice_kind, bureau::notice_channels>;

result<preference_changes> read_preferences(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const top = json_fields{body, ""};
  TRY(top.only({"kinds"}));
  auto const& rows = *TRY(top.list("kinds", 0, bureau::kNoticeKinds));
  auto out = preference_changes{};
  for (auto i = std::size_t{0}; i < rows.size(); ++i) {
    auto const fields = TRY(json_fields::of(rows[i], path_in("kinds", i)));
    TRY(fields.only({"kind", "page", "email"}));
    auto const at = std::ranges::find(kNoticeKindNames, TRY(fields.text("kind", kWordMax)));
    auto const kind = static_cast<bureau::notice_kind>(at - kNoticeKindNames.begin());
    if (at == kNoticeKindNames.end() || out.contains(kind)) {
      return refuse(refusal_code::invalid_field, fields.path_of("kind"));
    }
    auto const on_page = TRY(fields.flag("page"));
    auto const by_email = TRY(fields.flag("email"));
    if (bureau::is_required(kind) && !on_page) {
      return refuse(refusal_code::invalid_field, fields.path_of("page"));
    }
    out[kind] = {.on_page = on_page, .by_email = by_email};
  }
  return out;
}

}  // namespace

result<told> list_inbox(asking const& a) {
  auto const only_unread = a.request.query_value("unread") == "true";
  auto const found = a.all.tasks.notices().list(a.who, only_unread, TRY(place_in(a.request)));
  auto rows = json::array{};
  for (auto const& each : found.rows) {
    if (auto const words = agency::describe_notice(a.all, each)) {
      rows.push_back(notice_json(a, each, *words));
    }
  }
  auto out = paged("notices", std::move(rows), found.next);
  out.as_object()["unread"] = a.all.tasks.notices().unread(a.who);
  return told{.body = std::move(out)};
}

result<told> mark_inbox_read(asking const& a) {
  auto memory = json_memory{};
  auto const body = TRY(parse_body(a.request, memory));
  auto const fields = json_fields{body, ""};
  auto const is_single = fields.has("notice_id");
  auto const* const name = is_single ? "notice_id" : "up_to";
  TRY(fields.only({name}));
  auto const id = number_in(TRY(fields.text(name, kWordMax)));
  if (!id) return refuse(refusal_code::invalid_field, name);
  auto& notices = a.all.tasks.notices();
  auto const unread = TRY(told_by<std::uint64_t>([&](auto done) {
    is_single ? notices.mark_one_read(a.who, *id, std::move(done))
              : notices.mark_read(a.who, *id, std::move(done));
  }));
  return told{.body = json::object{{"unread", unread}}};
}

result<told> get_notice_preferences(asking const& a) {
  auto const channels = a.all.tasks.preferences().of(a.who);
  auto rows = json::array{};
  for (auto i = std::size_t{0}; i < channels.size(); ++i) {
    rows.push_back(
        json::object{{"kind", kNoticeKindNames.at(i)},
                     {"page", channels.at(i).on_page},
                     {"email", channels.at(i).by_email},
                     {"required", bureau::is_required(static_cast<bureau::notice_kind>(i))}});
  }
  return told{.body = json::object{{"kinds", std::move(rows)}, {"email_status", email_status(a)}}};
}

result<told> set_notice_preferences(asking const& a) {
  auto changes = TRY(read_preferences(a));
  TRY(told_by<void>([&](auto done) {
    a.all.tasks.preferences().set(a.who, std::move(changes), std::move(done));
  }));
  return get_notice_preferences(a);
}

}  // namespace chepiao::api::cloud
