#include "server/settings/serve_overrides.h"

#include <cstddef>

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
  auto out = catalog_overrides{.settings = a.selling};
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
