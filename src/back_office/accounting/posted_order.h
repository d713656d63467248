#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "back_office/accounting/entry.h"
#include "platform/db/packed_fields.h"
#include "sales/event/event.h"

namespace chepiao::accounting {

// What the postings of an order's later events need, and those events do not repeat.
struct posted_order {
  struct ticket {
    service_day travels_on{};
    std::vector<tax_line> lines{};  // they add up to its price, also without tax
    minor_units compensated{};
    order_id pass{};  // that it rides on
    bool takes_ride = false;
  };
  struct pass_terms {
    service_day first_day{};  // on which it earns
    service_day last_day{};   // on which it earns all that is left
    std::uint16_t rides = 0;  // 0: it is earned by the day
    std::uint16_t rides_used = 0;
    std::vector<tax_line> lines{};  // as those of a ticket
  };
  // Where a refund goes whose event, of an earlier release, names no route.
  struct funding {
    account_role refunded_to{};
    minor_units left{};
  };

  currency money{};
  order_id booking{};  // its first order
  instant ordered_at{};
  payment_method method{};  // as the reports have it
  bool is_test = false;
  minor_units prepaid{};  // paid, and not yet turned into tickets
  std::vector<ticket> tickets{};
  std::optional<pass_terms> pass{};
  minor_units gift_card{};  // its price
  tax_rate fee_rate{};
  minor_units fees{};        // kept, with tax
  minor_units change_fee{};  // due when the change is complete, like the next
  ticket_set replaces{};
  std::vector<funding> funded_by{};  // oldest first

  // Removes up to `amount` of its funding, the newest first, and returns that.
  std::vector<funding> take_funding(minor_units amount);

  static constexpr auto kTable = "book_orders";
  void pack(field_packer&) const;
  void unpack(field_unpacker);
};

}  // namespace chepiao::accounting
