#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/db/sql.h"

// The register of vouchers and passes, for reading. It has what happened to each; the engine has
// their present state. All functions throw sql::error.

namespace chepiao {

enum class register_kind : std::uint8_t { gift_card, credit, goodwill, pass, imported };

struct register_entry {
  // Counts up in the journal's order, so a rebuild keeps it. Unlike the voucher's id, it says
  // nothing about the code.
  std::int64_t number = 0;
  register_kind kind{};
  voucher_id voucher{};             // 0 for a pass
  std::optional<order_id> order{};  // that bought it, or whose refund it is; none for goodwill
  account_id issued_by{};           // 0: not by staff
  instant issued_at{};
  bool was_voided = false;
};

enum class register_step : std::uint8_t {
  issued,
  credited,  // a further refund as credit
  redeemed,
  returned,  // a refund of what it had paid
  refunded,  // to whoever bought it
  blocked,
  unblocked,
  voided,
};

struct register_line {
  instant at{};
  register_step step{};
  minor_units amount{};
  std::optional<order_id> order{};
  account_id staff{};
};

struct register_filter {
  std::optional<std::int64_t> number{};
  std::optional<voucher_id> voucher{};
  std::optional<order_id> order{};  // in any line of its history
  std::optional<register_kind> kind{};
  std::optional<std::int64_t> before{};  // a number
};

// Newest first.
std::vector<register_entry> find_in_register(sql::connection&,
                                             register_filter const&,
                                             std::size_t limit);
// The latest `limit` lines, newest first.
std::vector<register_line> history_in_register(sql::connection&,
                                               std::int64_t number,
                                               std::size_t limit);

}  // namespace chepiao
