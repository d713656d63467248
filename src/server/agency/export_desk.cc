#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "agency/reports/money.h"
#include "agency/reports/tasks.h"
#include "agency/service/cloud.h"
#include "agency/service/task_words.h"
#include "identity/accounts/access_control.h"
#include "platform/render/write_table.h"
#include "server/agency/endpoints.h"
#include "server/agency/task_access.h"
#include "server/agency/wanted_rows.h"
#include "server/common/answers.h"
#include "server/common/query.h"

// What the books say, as a file: for people, their spreadsheets, and programs that compare.

namespace chepiao::api::cloud {
namespace {

using reports::wording;

// Whose account it is about: their own, or of the member whom staff names.
result<account_id> exported_user(asking const& a) {
  if (!is_for_staff(a)) {
    return a.who;
  }
  return member_named(a, TRY(query_text(a.request, "user")));
}

result<reports::days> days_in(http::request const& request) {
  auto const first = TRY(query_day(request, "from"));
  auto const last = TRY(query_day(request, "until"));
  return last < first ? refuse(refusal_code::invalid_field, "until")
                      : result<reports::days>{reports::days{first, last}};
}

result<sheets::table> statement(asking const& a, wording const& w) {
  auto const owner = TRY(exported_user(a));
  return reports::statement(a.all.tasks.money(), owner, TRY(days_in(a.request)), w);
}

result<sheets::table> reconciliation(asking const& a, wording const& w) {
  auto const owner = TRY(exported_user(a));
  return reports::reconciliation(a.all.tasks.tasks(), a.all.tasks.money(), owner,
                                 TRY(days_in(a.request)), w);
}

result<sheets::table> funds(asking const& a, wording const& w) {
  return reports::funds_changes(a.all.tasks.money(), TRY(funds_wanted(a)), w);
}

// Results name people: they are exported on request, and only where their own route shows them.
result<reports::result_access> results_wanted(asking const& a) {
  auto const wanted = a.request.query_value("results").value_or("false");
  if (wanted == "false") {
    return reports::result_access{};
  }
  if (wanted != "true" || a.request.query_value("format") == "pdf") {
    return refuse(refusal_code::invalid_field, "results");
  }
  auto allowed = TRY(with_permission(a, "getTaskResult", "getAgencyTaskResult"));
  return [allowed = std::move(allowed)](bureau::task_row const& task) {
    return may_see(allowed, task);
  };
}

result<sheets::table> tasks(asking const& a, wording const& w) {
  auto const wanted = TRY(tasks_wanted(a));
  return reports::tasks(a.all.tasks.tasks(), wanted, w, TRY(results_wanted(a)));
}

result<sheets::table> figures(asking const& a, wording const& w) {
  return reports::figures(a.all.tasks.statistics(), TRY(figures_wanted(a)), w);
}

struct known_table {
  std::string_view name;
  std::string_view page;  // staff that may not see it there does not get it here
  result<sheets::table> (*draw_up)(asking const&, wording const&);
};
constexpr auto kTables = std::to_array<known_table>({
    {"statement", "listMemberEntries", statement},
    {"reconciliation", "listMemberEntries", reconciliation},
    {"funds", "listMemberFunds", funds},
    {"tasks", "listAgencyTasks", tasks},
    {"figures", "getAgencyStatistics", figures},
});

// Names are asked for row by row.
std::function<std::string(account_id)> remembered_names(identity const& people) {
  auto const known = std::make_shared<std::map<account_id, std::string>>();
  return [&people, known](account_id who) {
    auto const [at, is_new] = known->try_emplace(who);
    if (is_new) {
      at->second = people.username_of(who).value_or("");
    }
    return at->second;
  };
}

result<wording> wording_in(asking const& a) {
  auto const language = a.request.query_value("lang").value_or("zh");
  if (language != "zh" && language != "en") {
    return refuse(refusal_code::invalid_field, "lang");
  }
  return wording{.speaks = language == "zh" ? sheets::language::zh : sheets::language::en,
                 .username = remembered_names(a.all.with.people),
                 .state = [](agency::task_state state) { return std::string{code_of(state)}; }};
}

// What staff may see of it, which may be less than they may export of something else.
result<offices::reach> reach_for(asking const& a, known_table const& table) {
  if (!is_for_staff(a)) {
    return offices::reach{};
  }
  auto const seen = permission_of(table.page);
  auto const& access = a.all.with.people.access();
  return access.may_somewhere(a.who, seen)
             ? result<offices::reach>{offices::reach_of(*access.book(), a.who, seen,
                                                        a.all.with.time.now())}
             : refuse(refusal_code::not_allowed);
}

}  // namespace

result<told> export_table(asking const& a) {
  auto const* const table =
      std::ranges::find(kTables, std::string_view{a.capture()}, &known_table::name);
  if (table == kTables.end()) return refuse(refusal_code::not_found);
  auto const asked =
      asking{.all = a.all, .request = a.request, .who = a.who, .over = TRY(reach_for(a, *table))};
  auto const name = TRY(query_text(a.request, "format"));
  auto const format = sheets::format_named(name);
  if (!format) return refuse(refusal_code::invalid_field, "format");
  auto const words = TRY(wording_in(a));
  auto const drawn_up = TRY(table->draw_up(asked, words));
  auto const folder = a.all.with.data_folder / "agency" / "exports";
  auto file = private_json(200, TRY(sheets::table_bytes(drawn_up, *format, folder)));
  file.content_type = sheets::content_type_of(*format);
  file.headers.emplace_back("Content-Disposition",
                            fmt::format("attachment; filename=\"{}.{}\"", table->name, name));
  return told{.file = std::move(file)};
}

}  // namespace chepiao::api::cloud
