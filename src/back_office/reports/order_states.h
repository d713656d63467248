#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "back_office/reports/breakdown_log.h"
#include "back_office/reports/order_payments.h"
#include "back_office/reports/sold_products.h"
#include "platform/db/sql.h"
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
  service_day sold_on;
  std::vector<ticket> tickets;
  std::optional<exchange> replaces;  // its `others` are not stored
  std::optional<waitlist_request> waits;
  order_id booking{};  // the booking's first order; none in that order itself
  // Only in the first order: the booking's tickets that a disruption has freed or refunded, until
  // the buyer refunds, changes or rebooks them.
  ticket_set disrupted{};
  sold_products card{};  // one line if it has a pass or a gift card
  order_payments payments{};
};

inline constexpr auto kOrderStateSchema = R"sql(
CREATE TABLE report_orders (
  high   INTEGER NOT NULL,
  low    INTEGER NOT NULL,
  state  BLOB    NOT NULL,
  PRIMARY KEY (high, low)
) STRICT, WITHOUT ROWID;
)sql";

// The orders to which something may still happen, with a write-back cache. Pointers and references
// are valid until erase() or flush().
class order_states {
 public:
  explicit order_states(sql::connection&);

  order_state& add(order_id);
  order_state* find(order_id);  // null: there is none
  void erase(order_id);
  void flush();

 private:
  struct cached {
    std::optional<order_state> state;
    bool may_be_stored = true;
  };

  sql::statement select_;
  sql::statement replace_;
  sql::statement delete_;
  std::map<order_id, cached> cache_;  // ordered, so that a flush visits each page once
};

}  // namespace chepiao::reports
