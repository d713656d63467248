#include "server/v1/month_invoices.h"

#include <cstddef>

#include <fmt/format.h>

#include "server/v1/invoice_issuer.h"

namespace chepiao::api::v1 {

month_invoices::month_invoices(invoice_book const& stored, std::chrono::year_month month)
    : stored_{stored},
      year_{int{month.year()}},
      date_prefix_{fmt::format("{:04}-{:02}-", year_, unsigned{month.month()})} {}

// Dates are encrypted, and need not rise with the numbers if the clock was corrected. So the whole
// year is read.
std::vector<paper_invoice> month_invoices::next() {
  constexpr auto kPageSize = std::size_t{100};
  auto page = std::vector<paper_invoice>{};
  while (page.empty()) {
    auto const kept = stored_.of_year(year_, after_, kPageSize);
    if (kept.empty()) break;
    after_ = kept.back().position;
    page = read_kept(kept);
    std::erase_if(page,
                  [&](paper_invoice const& each) { return !each.date.starts_with(date_prefix_); });
  }
  return page;
}

}  // namespace chepiao::api::v1
