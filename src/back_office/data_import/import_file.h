#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "identity/accounts/imported_records.h"
#include "platform/base/money.h"
#include "platform/base/result.h"
#include "platform/base/service_day.h"

// The import of one file from the operator's former system. Every row is checked before anything
// changes, and what an earlier import brought is skipped.

namespace chepiao {
class identity;
class order_store;
class pipeline;
class reporting_store;
struct catalog_snapshot;
}  // namespace chepiao

namespace chepiao::data_import {

inline constexpr auto kRowsMax = std::uint64_t{250'000};
inline constexpr auto kProblemsListedMax = std::size_t{10'000};
inline constexpr auto kSampleRowsMax = std::size_t{10};

// The read models must have caught up with the journal.
struct import_services {
  catalog_snapshot const& catalog;
  pipeline& sales;
  order_store& orders;
  reporting_store& sums;  // has the register of vouchers
  identity& accounts;
  rng& random;
  instant now;
};

struct import_request {
  import_kind kind{};
  std::string_view file;  // CSV or .xlsx
  bool is_preview = true;
  bool notifies = false;  // the buyers of bookings and passes get an email
  account_id staff{};
};

struct row_problem {
  std::uint64_t line = 0;  // 0: the whole file
  refusal_id code;
  std::string column{};
  std::string value{};  // as in the file, but never a voucher's code
};

// How a row was read. It has what its table has, but never a voucher's code.
struct sample_row {
  struct boarding {
    std::string service;
    instant departs{};
    seconds utc_offset{};
    std::string from;
    std::string to;
    std::string seat;  // empty: any
  };
  struct validity {
    std::string product;
    service_day first_day{};
    service_day last_day{};
  };

  std::uint64_t line = 0;
  std::string reference{};  // of a customer: the email address
  std::string name{};
  std::optional<minor_units> value{};
  std::optional<boarding> ride{};
  std::optional<validity> pass{};
};

struct import_result {
  std::uint64_t rows = 0;
  // These two count bookings, passes, customers or vouchers, and not rows.
  std::uint64_t added = 0;
  std::uint64_t existing = 0;
  minor_units value{};       // of those that are added
  bool is_imported = false;  // with problems: all but the orders that they name
  std::uint64_t problem_count = 0;
  std::vector<row_problem> problems{};  // by line
  std::vector<std::string> ignored_columns{};
  std::vector<sample_row> sample{};  // the first rows that are new

  void report(row_problem);
};

// Blocks, and must not run twice at once. With any problem, nothing is imported, unless it arises
// while orders are being confirmed. Refusals: overloaded, storage_full, stopping; then a part may
// be done, and a repeat does the rest.
result<import_result> import_file(import_services const&, import_request const&);

}  // namespace chepiao::data_import
