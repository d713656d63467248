#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "back_office/reporting/live_order_table.h"
#include "back_office/reports/breakdown_log.h"
#include "back_office/reports/order_payments.h"
#include "back_office/reports/sold_products.h"
#include "sales/event/event.h"

namespace chepiao::reports {

// A stretch of one departure.
struct journey_ref {
  departure_id departure;
  stop_index from{};
  stop_index to{};
  std::uint64_t pair = kUnknownPair;  // its stations, once they are known
};

// What later events of an order do not repeat.
struct order_state {
  struct ticket {
    journey_ref journey;
    place_class_id place_class{};
    minor_units price{};
    sold_products products{};
  };
  struct waitlist_request {
    journey_ref first_choice;
    std::uint16_t passengers = 0;
    std::optional<service_day> joined_on;  // none until the deposit is paid
  };

  currency money;
  sales_channel channel{};
  payment_method method{};
  bool is_left_out = false;  // of the sums, because it is a test order
  std::vector<ticket> tickets;
  std::optional<exchange> replaces;  // its `others` are not stored
  std::optional<waitlist_request> waits;
  order_id booking{};  // the booking's first order; none in that order itself
  // Only in the first order: the booking's tickets that a disruption has freed or refunded, until
  // the buyer refunds, changes or rebooks them.
  ticket_set disrupted{};
  sold_products card{};  // one line if it has a pass or a gift card
  order_payments payments{};

  static constexpr auto kTable = "report_orders";
  void pack(field_packer&) const;
  void unpack(field_unpacker);
};

using order_states = live_order_table<order_state>;

}  // namespace chepiao::reports
