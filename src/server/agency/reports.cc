#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "agency/directory/amount.h"
#include "agency/directory/task_names.h"
#include "agency/reports/money.h"
#include "agency/reports/period.h"
#include "agency/reports/tasks.h"
#include "agency/service/cloud.h"
#include "agency/service/ledger_currency.h"
#include "agency/service/task_words.h"
#include "agency/tasks/list_limits.h"
#include "back_office/shop/shop_content.h"
#include "back_office/shop/shop_store.h"
#include "catalog/timetable/zone_time.h"
#include "contract/agency_activity.h"
#include "contract/agency_admin_activity.h"
#include "contract/schemas/AgencyDaysQuery.h"
#include "platform/render/write_table.h"
#include "platform/text/json_members.h"
#include "server/agency/access.h"
#include "server/agency/endpoints.h"
#include "server/agency/fields.h"
#include "server/agency/list_filters.h"
#include "server/endpoint/conversions.h"

// Task statistics, and exports of tasks and ledgers as files.

namespace chepiao::api::agencies {
namespace {

result<contract::AgencyStatistics> get_task_statistics(
    request_context const& c, result<contract::AgencyStatisticsQuery> const& input) {
  auto const filter = TRY(statistics_filter_of(c, caller_reach(c), input));
  auto const with_group = [&](bureau::figures_row const& row, auto out) {
    out.fee = offices::to_text(row.fee);
    out.fare = offices::to_text(row.fare);
    out.begins = time_json(c, row.begins);
    out.terminal_id = id_json(row.terminal);
    out.office = row.office;
    if (out.begins && filter.zone) out.begins->offset = filter.zone->offset_at(out.begins->at);
    if (row.user) out.user = c.accounts.username_of(*row.user).value_or("");
    if (row.type) out.type = offices::name_of(*row.type);
    if (row.source) out.source = cloud::name_of(*row.source);
    if (row.outcome) out.outcome = cloud::code_of(*row.outcome);
    return out;
  };
  auto const row_json = [&](bureau::figures_row const& row) {
    return with_group(row, contract::AgencyStatisticsRowsItem{.tasks = row.tasks,
                                                              .attempts = row.attempts,
                                                              .tickets = row.tickets,
                                                              .fee = {},
                                                              .fare = {},
                                                              .begun = row.begun,
                                                              .waited_ms = row.waited.count(),
                                                              .worked_ms = row.worked.count()});
  };
  auto const refund_json = [&](bureau::figures_row const& row) {
    return with_group(row, contract::AgencyStatisticsRefundsItem());
  };
  auto const refunds = c.agencies->tasks.statistics().refunds(filter);
  auto const rows = c.agencies->tasks.statistics().sum(filter);
  return contract::AgencyStatistics{
      .currency = ledger_currency_json(c),
      .rows = contract::list_of(rows, row_json),
      .refunds = contract::list_of(refunds, refund_json),
      .more = std::max(rows.size(), refunds.size()) >= bureau::kStatisticsRowsMax};
}

// Replaces the first and the last day of a period with the times that lists take.
result<void> days_to_times(boost::json::object& query) {
  auto const first = parse_service_day(string_at(query, "from"));
  auto const last = parse_service_day(string_at(query, "until"));
  if (first && last && *last < *first) return refuse(refusal_code::invalid_field, "until");
  auto const name = std::string{string_at(query, "zone")};
  auto const* const zone = name.empty() ? nullptr : find_zone(name);
  auto const start_of = [&](service_day day) {
    return to_rfc3339_utc(zone != nullptr ? calendar_day_start(*zone, day)
                                          : reports::begin_of(day, reports::wording{}.utc_offset));
  };
  if (first) query["from"] = start_of(*first);
  if (last) query["until"] = start_of(*last + 1);
  return {};
}

// An export's query, read as that of its list. An export has no pages.
template <typename Query>
result<Query> export_query(request_context const& c) {
  auto given = TRY(request_input(c, contract::reader::source::query));
  given.get_object().erase("limit");
  if constexpr (std::is_same_v<decltype(Query::from), std::optional<contract::timestamp>>) {
    TRY(days_to_times(given.get_object()));
  }
  auto out = Query();
  TRY(contract::reader::read(given, out, contract::reader::source::query));
  return out;
}

// Results name people: they are exported on request, and only where their own route shows them.
result<reports::result_access> exported_results(request_context const& c,
                                                contract::AgencyExportQuery const& query) {
  if (query.results.value_or("false") == "false") return reports::result_access{};
  if (query.results != "true" || query.format == "pdf") {
    return refuse(refusal_code::invalid_field, "results");
  }
  auto const reach = TRY(reach_with(c, "getTaskResult", "getAgencyTaskResult"));
  return [&c, reach](bureau::task_row const& task) { return may_see(c, reach, task); };
}

result<sheets::table> exported_table(request_context const& c,
                                     offices::reach const& reach,
                                     contract::AgencyExportQuery const& query,
                                     reports::wording const& words) {
  auto& stores = c.agencies->tasks;
  if (c.path() == "funds") {
    auto const filter = TRY(funds_filter_of(c, reach, export_query<contract::AgencyFundsQuery>(c)));
    return reports::funds_changes(stores.money(), filter, words);
  }
  if (c.path() == "tasks") {
    auto const filter = TRY(task_filter_of(c, reach, export_query<contract::AgencyTaskQuery>(c)));
    return reports::tasks(stores.tasks(), filter, words, TRY(exported_results(c, query)));
  }
  if (c.path() == "figures") {
    auto const filter =
        TRY(statistics_filter_of(c, reach, export_query<contract::AgencyStatisticsQuery>(c)));
    return reports::figures(stores.statistics(), filter, words);
  }
  if (is_for_staff(c) && query.user.value_or("").empty()) {
    return refuse(refusal_code::invalid_field, "user");
  }
  auto const owner = TRY(listed_owners(c, reach)).users.front();
  auto const period = TRY(export_query<contract::AgencyDaysQuery>(c));
  if (period.until < period.from) return refuse(refusal_code::invalid_field, "until");
  auto const days = reports::days{period.from, period.until};
  if (c.path() == "statement") return reports::statement(stores.money(), owner, days, words);
  return reports::reconciliation(stores.tasks(), stores.money(), owner, days, words);
}

struct export_kind {
  std::string_view name;
  std::string_view list_permission;  // staff export only what this lets them see
};
constexpr auto kExportKinds = std::to_array<export_kind>({
    {"statement", "listMemberEntries"},
    {"reconciliation", "listMemberEntries"},
    {"funds", "listMemberFunds"},
    {"tasks", "listAgencyTasks"},
    {"figures", "getAgencyStatistics"},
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

sheets::table with_letterhead(request_context const& c, sheets::table table) {
  auto const content = c.shop.current();
  auto const logo = content->appearance.images.find("logo");
  table.company = c.schedule.name;
  if (logo != content->appearance.images.end()) table.logo_png = *logo->second.file;
  return table;
}

result<http::response> write_export(request_context const& c) {
  auto const* const kind =
      std::ranges::find(kExportKinds, std::string_view{c.path()}, &export_kind::name);
  if (kind == kExportKinds.end()) return refuse(refusal_code::not_found);
  auto const reach = TRY(reach_with(c, c.operation.id, kind->list_permission));
  auto const query = TRY(export_query<contract::AgencyExportQuery>(c));
  auto const format = TRY(parsed(query.format, sheets::format_named, "format"));
  auto const words = reports::wording{
      .speaks = language_from_code<sheets::language>(query.lang),
      .username = remembered_names(c.accounts),
      .state = [](agency::task_state state) { return std::string{cloud::code_of(state)}; },
      .terminal = [records = c.agencies->back.now()](
                      agency::terminal_id id) { return office_and_pid(*records, id); },
      .has_codes = query.format != "pdf"};
  auto const table = reports::with_currency(
      with_letterhead(c, TRY(exported_table(c, reach, query, words))),
      agency::ledger_currency(*c.agencies),
      kind->name == "reconciliation" ? "currency" : words.in("币种", "Currency"), words);
  auto file = private_json(
      200, TRY(sheets::table_bytes(table, format, c.data_folder / "agency" / "exports")));
  file.content_type = sheets::content_type_of(format);
  file.headers.emplace_back("Content-Disposition",
                            "attachment; filename=\"" + c.path() + "." + query.format + "\"");
  return file;
}

// One at a time for each user, counting the time in the queue.
async_result<http::response> export_table(request_context const& c) {
  auto turn = c.agencies->turns.take(c.caller);
  if (!turn) return refuse(refusal_code::rate_limited, "account");
  return c.run_on(pool_name::agency_exports, [&c, queued = std::move(turn)]() mutable {
    auto const running = std::move(queued);  // ends before the response is sent
    return write_export(c);
  });
}

}  // namespace

void add_report_endpoints(endpoint_table& table) {
  add_scoped<op::getStatistics, op::getAgencyStatistics>(table, get_task_statistics);
  add_scoped<op::exportTable, op::exportAgencyTable>(table, export_table);
}

}  // namespace chepiao::api::agencies
