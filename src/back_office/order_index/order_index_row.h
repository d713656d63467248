#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "back_office/order_index/timeline.h"
#include "platform/db/packed_fields.h"
#include "sales/event/record.h"

namespace chepiao {

// A row of the table order_index.
struct order_index_row {
  std::int64_t number = 0;
  order_id id;
  instant created_at{};
  account_id account{};
  sales_channel channel{};
  std::optional<order_id> replaces{};
  ticket_mask replaced_tickets{};
  minor_units change_fee{};
  bool extras_only = false;
  // The members below change.
  order_status status{};
  minor_units total{};         // while it waits: the deposit
  ticket_mask live_tickets{};  // neither refunded nor changed
  bool was_changed = false;
  ticket_mask checked_in{};
  minor_units redeemed{};  // of vouchers
  std::vector<passenger_id> passengers{};
  std::vector<timeline_entry> timeline{};

  // The members that have no column of their own.
  void pack_details(field_packer&) const;
  void unpack_details(field_unpacker);
};

}  // namespace chepiao
