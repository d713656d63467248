#include "server/accounting/month_export.h"

#include <span>
#include <utility>

#include <fmt/format.h>

#include "back_office/accounting/refusals.h"
#include "back_office/reports/report_service.h"
#include "identity/accounts/identity.h"
#include "platform/render/write_table.h"
#include "retail/documents/invoice_pdf.h"
#include "retail/documents/invoice_ubl.h"
#include "server/accounting/month_tables.h"
#include "server/accounting/zip_folder.h"
#include "server/v1/month_invoices.h"

namespace chepiao::api::books {
namespace {

constexpr auto kExportBytesMax = std::uintmax_t{1} << 30U;
// Each CSV file still opens in a spreadsheet, and ends with a whole entry.
constexpr auto kCsvRows = std::size_t{990'000};
// Beyond it the Excel file has daily sums, because a spreadsheet is slow to write and to read.
constexpr auto kExcelPostingsMax = std::int64_t{100'000};

void add_month_invoices(request_context const& c,
                        accounting::book_month const& month,
                        zip_folder& out) {
  auto invoices = v1::month_invoices{c.accounts.invoices(), month.number};
  for (auto page = invoices.next(); !page.empty(); page = invoices.next()) {
    for (auto const& each : page) {
      out.add(fmt::format("invoices/{}.pdf", each.number), pdf_of(std::span{&each, 1}));
      out.add(fmt::format("invoices/{}.xml", each.number), ubl_of(each));
    }
  }
}

}  // namespace

result<std::string> export_month(request_context const& c,
                                 accounting::book_month const& month,
                                 accounting::chart const& chart,
                                 language in) {
  using sheets::format;
  auto const totals = TRY(totals_of(c, month, chart));
  auto out = zip_folder{c.reports.scratch};

  auto plain = month_tables{month, chart, totals, std::nullopt};
  auto entries = month_entries{c, month};
  for (auto part = 1;; ++part) {
    auto const file = out.add(part == 1 ? "postings.csv" : fmt::format("postings-{}.csv", part));
    auto const rows = TRY(write_table(plain.postings(entries, kCsvRows), format::csv, file));
    if (rows < kCsvRows) break;
  }
  TRY(entries.status());
  TRY(write_table(plain.accounts(), format::csv, out.add("accounts.csv")));
  TRY(write_table(plain.tax(), format::csv, out.add("tax.csv")));

  auto named = month_tables{month, chart, totals, in};
  auto again = month_entries{c, month};
  TRY(write_table(totals.postings > kExcelPostingsMax ? named.daily_postings()
                                                      : named.postings(again, kCsvRows),
                  format::xlsx, out.add("postings.xlsx")));
  TRY(again.status());
  TRY(write_table(named.accounts(), format::xlsx, out.add("accounts.xlsx")));
  TRY(write_table(named.tax(), format::xlsx, out.add("tax.xlsx")));

  add_month_invoices(c, month, out);
  auto archive = out.archive(kExportBytesMax);
  if (!archive) return refuse(refusal_code::month_export_too_large);
  return *std::move(archive);
}

}  // namespace chepiao::api::books
