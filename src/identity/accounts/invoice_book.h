#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

struct kept_invoice {
  std::string number;   // "2026-000012"
  std::string content;  // as it was given
};

// Keeps what was invoiced, sealed, and numbers it: year by year, without gaps. Nothing of it is
// ever changed. Any thread.
class invoice_book {
 public:
  explicit invoice_book(identity_means const& with) : with_{with} {}

  // Oldest first. Reads the database. Throws corrupt_bytes.
  std::vector<kept_invoice> of(order_id) const;
  std::vector<kept_invoice> of(account_id) const;

  struct entry {
    order_id order;
    account_id account{};
    int year = 0;
    std::size_t known = 0;  // how many of the order its maker knew
    std::vector<std::string> contents;
  };
  // With the next numbers, all or none. Nothing is kept when the order has others by now: its maker
  // looks again. Answers with all of the order, when they are durable.
  void keep(entry, std::move_only_function<void(result<std::vector<kept_invoice>>)>);

 private:
  std::vector<kept_invoice> opened(std::vector<invoice_row> const&) const;

  identity_means const with_;
};

}  // namespace chepiao
