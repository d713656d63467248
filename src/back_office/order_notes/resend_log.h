#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"

namespace chepiao {

class back_office_db;

// A confirmation email that a staff member sent again.
struct order_resend {
  order_id order;
  account_id staff{};
  instant at{};
};

// The record of resent confirmations, in back_office.db. Any thread; every call blocks, and throws
// sql::error.
class resend_log {
 public:
  static constexpr auto kPerDayMax = std::int64_t{5};  // for one order

  explicit resend_log(back_office_db& db) : db_{db} {}

  // Calls `send` and records that, unless this staff member has used the idempotency key before. A
  // crash between the two lets a retry send again. Refusals: those of `send`,
  // idempotency_key_reused, too_many_resends.
  result<void> once(order_resend const&,
                    std::string_view idempotency_key,
                    std::function<result<void>()> const& send);
  // The last hundred, newest first.
  std::vector<order_resend> of_order(order_id) const;

 private:
  back_office_db& db_;
  std::mutex sending_;
};

}  // namespace chepiao
