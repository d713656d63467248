// Moving in: the import of bookings, passes, customers and vouchers, and its templates.

#include <algorithm>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include <boost/json.hpp>

#include "back_office/data_import/import_columns.h"
#include "back_office/data_import/import_file.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/report_service.h"
#include "contract/imports.h"
#include "platform/render/write_table.h"
#include "sales/command/import_refusals.h"
#include "server/common/refusals.h"
#include "server/console/endpoints.h"
#include "server/contract/money.h"
#include "server/endpoint/endpoint_table.h"
#include "server/endpoint/order_access.h"

namespace chepiao::api::console {
namespace {

result<import_kind> import_kind_in_path(request_context const& c) {
  auto const& names = data_import::kKindNames;
  auto const* const found = std::ranges::find(names, c.path());
  if (found == names.end()) return refuse(refusal_code::not_found);
  return static_cast<import_kind>(found - names.begin());
}

result<http::response> get_import_template(request_context const& c,
                                           contract::GetImportTemplateQuery const& query) {
  constexpr auto kColumnWidth = std::uint8_t{18};
  auto table = sheets::table{.title = c.path(), .next = [](sheets::row&) { return false; }};
  for (auto const& each : data_import::columns_of(TRY(import_kind_in_path(c)))) {
    table.columns.push_back({.name = std::string{each.name}, .width = kColumnWidth});
  }
  auto const format = sheets::format_named(query.format).value();
  std::filesystem::create_directories(c.reports.scratch);
  return file_response(TRY(sheets::table_bytes(table, format, c.reports.scratch)),
                       sheets::content_type_of(format), c.path() + '.' + query.format);
}

contract::ImportSampleRow sample_row_json(data_import::sample_row const& row, currency money) {
  auto out =
      contract::ImportSampleRow{.line = row.line, .reference = row.reference, .name = row.name};
  if (row.value) out.value = contract::money(*row.value, money);
  if (auto const& ride = row.ride) {
    out.ride = contract::ImportSampleRide{
        .service = ride->service,
        .departs_at = contract::timestamp::whole_seconds(ride->departs, ride->utc_offset),
        .from = ride->from,
        .to = ride->to,
        .seat = ride->seat};
  }
  if (auto const& pass = row.pass) {
    out.pass = contract::ImportSamplePass{
        .product = pass->product, .first_day = pass->first_day, .last_day = pass->last_day};
  }
  return out;
}

std::string import_summary(data_import::import_result const& done, bool notifies) {
  constexpr auto kLinesMax = std::size_t{20};
  auto out = boost::json::object{{"imported", done.is_imported},
                                 {"added", done.added},
                                 {"value", count(done.value)},
                                 {"notify", notifies}};
  if (done.is_imported && done.problem_count > 0) {
    out["problem_count"] = done.problem_count;
    auto& lines = out["failed_lines"].emplace_array();
    for (auto const& each : done.problems) {
      if (lines.size() < kLinesMax) lines.emplace_back(each.line);
    }
  }
  return boost::json::serialize(out);
}

contract::ImportResult import_result_json(request_context const& c,
                                          data_import::import_result const& done) {
  auto out = contract::ImportResult{.imported = done.is_imported,
                                    .rows = done.rows,
                                    .added = done.added,
                                    .existing = done.existing,
                                    .value = contract::money(done.value, c.schedule.money),
                                    .problem_count = done.problem_count,
                                    .problems = {},
                                    .ignored_columns = {},
                                    .sample = {}};
  for (auto const& each : done.problems) {
    auto const& row = row_of(each.code);
    out.problems.push_back({.line = each.line,
                            .column = each.column,
                            .value = each.value,
                            .code = row.wire_code,
                            .detail = row.text_en,
                            .detail_zh = row.text_zh});
  }
  out.ignored_columns.assign(done.ignored_columns.begin(), done.ignored_columns.end());
  for (auto const& each : done.sample) {
    out.sample.push_back(sample_row_json(each, c.schedule.money));
  }
  return out;
}

// One at a time, so that two cannot both bring the same row, and memory is bounded.
result<contract::ImportResult> run_import(request_context const& c,
                                          std::mutex& running,
                                          data_import::import_request request) {
  request.kind = TRY(import_kind_in_path(c));
  request.file = c.request.body;
  request.staff = c.caller;
  auto const lock = std::unique_lock{running, std::try_to_lock};
  if (!lock) return refuse(refusal_code::import_running);
  TRY(order_history(c).catch_up());
  if (!c.sums.catch_up()) return refuse(c.sums.reason_for_lag());
  auto const done = TRY(data_import::import_file(
      {c.catalog, c.sales, c.orders, c.sums, c.accounts, c.random, c.time.now()}, request));
  c.audit_summary = import_summary(done, request.notifies);
  return import_result_json(c, done);
}

}  // namespace

void add_import_endpoints(endpoint_table& table) {
  auto const running = std::make_shared<std::mutex>();
  table.add<op::getImportTemplate>(get_import_template);
  table.add<op::previewImport>([running](request_context const& c) {
    return run_import(c, *running, {.file = {}, .is_preview = true});
  });
  table.add<op::runImport>(
      [running](request_context const& c, contract::RunImportQuery const& query) {
        return run_import(c, *running, {.file = {}, .is_preview = false, .notifies = query.notify});
      });
}

}  // namespace chepiao::api::console
