#include "server/accounting/month_totals.h"

#include "back_office/accounting/daily_books.h"
#include "back_office/reporting/reporting_store.h"
#include "back_office/reports/refusals.h"
#include "server/accounting/month_entries.h"

namespace chepiao::api::books {

result<month_totals> totals_of(request_context const& c,
                               accounting::book_month const& month,
                               accounting::chart const& chart) {
  if (!c.sums.catch_up()) return refuse(refusal_code::report_not_ready);
  auto out = month_totals{};
  auto entries = month_entries{c, month};
  while (auto const* const entry = entries.next()) {
    ++out.entries;
    for (auto const& each : entry->postings) {
      ++out.postings;
      out.days[{entry->day, entry->kind, entry->money, each.role, each.rate}].add(each.amount);
    }
  }
  TRY(entries.status());
  for (auto const& [key, sum] : out.days) {
    auto& total =
        out.accounts[{key.money, std::string{chart.number_of(key.role, key.rate)}, key.role}];
    total.debit += sum.debit;
    total.credit += sum.credit;
  }
  for (auto const& each : c.sums.read([&](sql::connection& db) {
         return accounting::read_tax_days(db, month.first_day(), month.last_day);
       })) {
    auto& total = out.tax[{each.money, each.sum.rate}];
    total.base += each.sum.base;
    total.tax += each.sum.tax;
  }
  return out;
}

}  // namespace chepiao::api::books
