#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "identity/accounts/means.h"
#include "platform/base/expiry.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

struct kept_invoice {
  std::string number;         // "2026-000012", or "2026-TEST-000012"
  std::string content;        // as it was given
  std::int64_t position = 0;  // rises with the number
};

std::string invoice_number_text(std::int64_t position);

// The lowest position that an invoice of that year gets after a restore. Nothing tells how many
// invoices were lost, nor whether the same backup was restored before, so it follows from the clock
// alone: the year's numbers are spread evenly over its seconds, 30 to each. Only a shop that would
// use up a year's numbers could have got further.
std::int64_t first_invoice_after_restore(int year, instant restored_at);

// Keeps what was invoiced, sealed, and numbers it: year by year, without gaps but for one after a
// restore. Nothing of it is ever changed. Any thread.
class invoice_book {
 public:
  invoice_book(identity_means const& with, int retention_years, instant restored_at)
      : with_{with}, retention_years_{retention_years}, restored_at_{restored_at} {}

  void note_restore(instant at) { restored_at_ = at; }

  // Oldest first. Reads the database. Throws corrupt_bytes.
  std::vector<kept_invoice> of(order_id) const;
  std::vector<kept_invoice> of(account_id) const;
  // The same for all below this position, newest first.
  std::vector<kept_invoice> latest(std::int64_t before, std::size_t limit) const;
  // The same for a year's real series above this position, oldest first.
  std::vector<kept_invoice> of_year(int year, std::int64_t after, std::size_t limit) const;

  struct entry {
    order_id order;
    account_id account{};
    int year = 0;
    std::size_t known = 0;  // how many of the order its maker knew
    std::vector<std::string> contents;
    instant ordered_at = instant::max();
    std::size_t tests = 0;  // how many of the last contents belong to the test series
  };
  // With the next numbers, all or none. Nothing is kept when the order has others by now: its maker
  // looks again. Answers with all of the order, when they are durable. Refusal: not_allowed
  // (field "order_age") for the first invoice of an order older than the retention period, because
  // it may have had one.
  void keep(entry, std::move_only_function<void(result<std::vector<kept_invoice>>)>);

  // Deletes the invoices of years that ended before the cutoff. Those of one order go together,
  // because credit notes refer to them. Refusals: as identity's other writes.
  void delete_expired(expiry_request, std::move_only_function<void(result<expiry_result>)>);

 private:
  std::vector<kept_invoice> opened(std::vector<invoice_row> const&) const;

  identity_means const with_;
  int const retention_years_;
  std::atomic<instant> restored_at_;
};

}  // namespace chepiao
