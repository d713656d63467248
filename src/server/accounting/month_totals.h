#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "back_office/accounting/book_month.h"
#include "server/endpoint/context.h"

namespace chepiao::api::books {

struct turnover {
  minor_units debit{};
  minor_units credit{};

  void add(minor_units amount) {
    if (amount > minor_units{}) {
      debit += amount;
    } else {
      credit += minor_units{} - amount;
    }
  }
};

// The sums of a month's postings.
struct month_totals {
  struct daily_key {
    service_day day{};
    accounting::entry_kind kind{};
    currency money{};
    accounting::account_role role{};
    tax_rate rate{};
    friend auto operator<=>(daily_key const&, daily_key const&) = default;
  };

  std::int64_t entries = 0;
  std::int64_t postings = 0;
  std::map<daily_key, turnover> days{};
  // By currency, account number and role.
  std::map<std::tuple<currency, std::string, accounting::account_role>, turnover> accounts{};
  std::map<std::pair<currency, tax_rate>, tax_line> tax{};
};

// Blocks. Refusal: report_not_ready.
result<month_totals> totals_of(request_context const&,
                               accounting::book_month const&,
                               accounting::chart const&);

}  // namespace chepiao::api::books
