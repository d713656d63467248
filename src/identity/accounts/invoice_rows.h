#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"

namespace chepiao {

// Invoices and credit notes. The number says the year, too: 2026'000000012.
inline constexpr auto kInvoiceTable = std::string_view{R"sql(
CREATE TABLE invoices (
  number      INTEGER PRIMARY KEY,
  order_id    TEXT    NOT NULL,
  account     INTEGER NOT NULL,
  content     BLOB    NOT NULL
) STRICT;
CREATE INDEX invoices_of_order ON invoices (order_id, number);
CREATE INDEX invoices_of_account ON invoices (account, number);
)sql"};

inline constexpr auto kInvoicesPerYear = std::int64_t{1'000'000'000};

// Test sales have a series of their own, in the part of each year's numbers that begins here.
inline constexpr auto kTestInvoicesFrom = std::int64_t{960'000'000};
enum class invoice_series : std::uint8_t { real, test };

struct invoice_row {
  std::int64_t number = 0;
  std::vector<std::byte> content;  // sealed for {"invoices.content", number}
};

// One thread at a time; throws sql::error.
class invoice_rows {
 public:
  explicit invoice_rows(sql::connection&);

  // Oldest first.
  std::vector<invoice_row> of(order_id);
  std::vector<invoice_row> of(account_id);
  std::vector<invoice_row> latest(std::int64_t before, std::size_t limit);  // newest first
  // Those above `after` and below `before`, oldest first.
  std::vector<invoice_row> between(std::int64_t after, std::int64_t before, std::size_t limit);
  // The next one of that year and series, from 1.
  std::int64_t next_number(int year, invoice_series = invoice_series::real);
  void insert(invoice_row const&, order_id, account_id);

 private:
  static std::vector<invoice_row> all(sql::statement&);

  sql::statement of_order_;
  sql::statement of_account_;
  sql::statement latest_;
  sql::statement between_;
  sql::statement last_;
  sql::statement insert_;
};

}  // namespace chepiao
