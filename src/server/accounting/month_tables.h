#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "platform/render/table.h"
#include "server/accounting/month_entries.h"
#include "server/accounting/month_totals.h"

namespace chepiao::api::books {

// The tables of a month's export (docs/console/accounting.md). With a language, they have titles
// and names for people; without, codes for programs. Each reads from this object and its arguments.
class month_tables {
 public:
  month_tables(accounting::book_month const&,
               accounting::chart const&,
               month_totals const&,
               std::optional<language>);

  // The next entries of the reader, until the table has `rows` rows or a few more.
  sheets::table postings(month_entries&, std::size_t rows);
  // One entry for each day and kind of event.
  sheets::table daily_postings() const;
  sheets::table accounts() const;
  sheets::table tax() const;

 private:
  struct heading;
  sheets::table table_of(std::string_view title_zh,
                         std::string_view title_en,
                         std::initializer_list<heading>) const;
  sheets::table posting_table() const;
  std::string name_of(auto const& definition) const;
  sheets::cell amount(minor_units, currency) const;
  sheets::row posting_row(std::string number,
                          accounting::accounting_entry const&,
                          accounting::posting const&,
                          turnover) const;

  accounting::book_month const& month_;
  accounting::chart const& chart_;
  month_totals const& totals_;
  std::optional<language> language_;
  std::uint8_t decimals_ = 0;  // of the currency with the most
  std::int64_t last_number_ = 0;
};

}  // namespace chepiao::api::books
