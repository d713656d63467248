#include "server/settings/serve_overrides.h"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include <spdlog/spdlog.h>

#include "catalog/feed/finding_text.h"
#include "catalog/routing/change_table.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/sale_times.h"
#include "catalog/timetable/toml_names.h"
#include "platform/text/encoding.h"
#include "platform/text/settings_text.h"
#include "retail/documents/invoice_terms.h"
#include "sales/quota/quota_book.h"

namespace chepiao::app {
namespace {

constexpr auto kQuotasFile = "quotas.toml";
constexpr auto kInvoicesFile = "invoices.toml";

void log_findings(import_report const& report) {
  for (auto const& [file, encoding] : report.encodings) {
    if (encoding != kUtf8) {
      spdlog::info("{} is read as {}", file, encoding);
    }
  }
  for (auto const* list : {&report.notes, &report.findings}) {
    for (auto const& finding : *list) {
      spdlog::warn("{}", finding_text(finding));
    }
  }
  for (auto const& finding : report.ignored_rows) {
    spdlog::info("{}", finding_text(finding));
  }
}

selling_settings given_settings(serve_arguments const& a) {
  auto const defaults = serve_arguments{};
  auto out = selling_settings{};
  auto const add = [&]<typename Value>(std::string_view name, Value serve_arguments::* flag) {
    if (a.*flag != defaults.*flag || std::ranges::find(a.given, name) != a.given.end()) {
      out.set(name, a.*flag);
    }
  };
  add("hold-seconds", &serve_arguments::hold_seconds);
  add("presale-days", &serve_arguments::presale_days);
  add("passengers-per-order", &serve_arguments::passengers_per_order_max);
  add("unpaid-orders-per-account", &serve_arguments::unpaid_orders_per_account_max);
  add("open-orders-per-account", &serve_arguments::open_orders_per_account_max);
  add("cancellations-per-day", &serve_arguments::cancellations_per_day_max);
  add("unpaid", &serve_arguments::unpaid);
  add("documents", &serve_arguments::documents);
  add("children", &serve_arguments::children);
  add("standing-percent", &serve_arguments::standing_percent_max);
  add("change-minutes", &serve_arguments::change_minutes);
  add("city-change-minutes", &serve_arguments::city_change_minutes);
  add("change-wait-hours", &serve_arguments::change_wait_hours_max);
  return out;
}

void override_tables(catalog_overrides& out,
                     timetable const& schedule,
                     serve_arguments const& a,
                     import_report& report) {
  auto const code_of = [&](station_id id) { return schedule.stations[position(id)].code; };
  if (a.changes_table) {
    auto table = file_source{*a.changes_table};
    auto& rows = out.transfer_times.emplace();
    for (auto const& row : read_change_table(
             schedule, {table, a.changes_table->filename().string(), report, a.encoding})) {
      rows.push_back({.from = code_of(row.from), .to = code_of(row.to), .least = row.least});
    }
  }
  if (a.sale_times) {
    auto table = file_source{*a.sale_times};
    auto const times =
        read_sale_times(schedule, {table, a.sale_times->filename().string(), report, a.encoding});
    auto& by_code = out.sale_times.emplace();
    for (auto i = std::size_t{0}; i < times.size(); ++i) {
      if (times[i] != seconds{0}) {
        by_code.emplace(schedule.stations[i].code, times[i]);
      }
    }
  }
}

}  // namespace

catalog_overrides overrides_of(std::filesystem::path const& folder,
                               timetable const& schedule,
                               serve_arguments const& a) {
  auto out = catalog_overrides{.settings = given_settings(a)};
  auto report = import_report{};
  override_tables(out, schedule, a, report);
  // Each file is loaded before its text is taken, for the errors and warnings that name it.
  if (auto const file = folder / kQuotasFile; exists(file)) {
    quota_book::load(file);
    report_unknown_codes(file, schedule, report);
    out.quotas = read_settings_text(file);
  }
  if (auto const file = folder / kInvoicesFile; exists(file)) {
    invoice_terms::load(file);
    out.invoice_terms = read_settings_text(file);
  }
  log_findings(report);
  return out;
}

std::vector<std::string> overridden_by_files(std::filesystem::path const& folder) {
  auto present = catalog_overrides{};
  if (exists(folder / kQuotasFile)) {
    present.quotas.emplace();
  }
  if (exists(folder / kInvoicesFile)) {
    present.invoice_terms.emplace();
  }
  return present.names();
}

}  // namespace chepiao::app
