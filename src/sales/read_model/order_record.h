#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "platform/base/ids.h"
#include "sales/command/reply.h"
#include "sales/event/record.h"
#include "sales/read_model/announced_delays.h"
#include "sales/read_model/money_line.h"
#include "sales/read_model/refund_share.h"

namespace chepiao {

// A ticket in an order_record, with its present place and route.
struct ticket_record {
  held_ticket held;
  std::int64_t route_no = 0;  // 0: its departure was never opened
  std::int64_t sold_route_no = 0;
  stop_index sold_from{};
  stop_index sold_to{};
  bool not_run = false;  // it lost a stop, or its train did not run when it ended
  bool fee_free = false;
  std::vector<std::byte> alternative{};  // stored_form of a leg; empty: none
  announced_delays announced{};

  friend bool operator==(ticket_record const&, ticket_record const&) = default;
};

// A payment, refund or fee in an order_record.
struct money_record {
  instant at{};
  money_move what{};
  payment_method method{};
  minor_units amount{};

  friend bool operator==(money_record const&, money_record const&) = default;
};

// Everything that store.db holds about one order. It is stored as one value, because SQLite's cost
// grows with the number of rows and columns, and every sale pays it.
struct order_record {
  order_id id;
  account_id account{};
  std::int64_t previous = 0;  // the number of the account's order before this one; 0: none
  order_status status{};
  currency money;
  minor_units total{};  // while it waits for seats: the deposit
  minor_units returned{};
  minor_units credit{};
  instant created_at{};
  instant expires_at{};
  ticket_mask refunded{};  // as in stored_order
  ticket_mask changed{};
  std::vector<std::byte> replaces{};   // for stored_exchange; empty: none
  std::vector<std::byte> waits_for{};  // for stored_waiting; empty: none
  std::optional<promo_use> promo{};
  std::vector<ticket_record> tickets{};
  std::vector<money_record> money_lines{};
  std::vector<std::byte> card{};  // for stored_card; empty: none
  std::uint32_t rides_used = 0;   // of a pass
  voucher_amounts vouchers{};
  stored_funding funding{};  // read it with funding_of()
  ticket_amounts compensated{};
  bool is_opening = false;

  friend bool operator==(order_record const&, order_record const&) = default;
};

// The stored value. It lives in `buffer`, which only grows.
std::span<std::byte const> pack_order(order_record const&, std::vector<std::byte>& buffer);
// Overwrites `out`, and reuses its memory. Throws corrupt_bytes.
void unpack_order(std::span<std::byte const>, order_record& out);

}  // namespace chepiao
