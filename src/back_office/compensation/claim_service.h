#pragma once

#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "back_office/compensation/compensation_records.h"
#include "back_office/compensation/entitlement.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/read_model/stored_copies.h"

namespace chepiao {
class identity;
class reporting_store;
class rng;
}  // namespace chepiao

namespace chepiao::compensation {

// A booking as it stands towards compensation.
struct assessed_booking {
  stored_booking stored;
  std::vector<late_journey> late;         // that have arrived
  std::vector<timed_journey> unfinished;  // that have not, or are broken

  order_id id() const { return stored.orders.front().order; }
  account_id owner() const { return stored.orders.front().account; }
  currency money() const { return stored.orders.front().money; }
  minor_units due() const;
  minor_units paid() const;
};

// Works out what bookings have earned, and has the engine pay it. Any thread; every call blocks.
class claim_service {
 public:
  struct dependencies {
    stored_copies copies;
    reporting_store& reporting;
    compensation_records& records;
    identity const& accounts;
    live_catalog const& catalog;
    clock const& time;
    rng& random;
  };
  explicit claim_service(dependencies const& given) : with{given} {}

  // From the order store as it is, by any of the booking's orders. Refusals: unknown_order, and
  // those of a read model that lags.
  result<assessed_booking> assess(order_id) const;

  // Pays all that is due. Refusals: no_late_journey, a journey's obstacle, and those of pay().
  result<void> claim(assessed_booking const&, account_id staff);

  // Pays what is due for the late journeys of these bookings, and gives a result for each. Once it
  // returns, the order store has the payments. Refusals: those of compensate_tickets.
  std::vector<result<void>> pay(std::span<assessed_booking const>, account_id staff);

  // The recorded cause of a departure's delay. It stays when the departure gets another id.
  std::optional<delay_cause> cause_of(departure_id) const;
  void set_cause(departure_id, std::optional<delay_cause>);

  dependencies const with;

 private:
  result<void> submit(compensate_tickets);
  result<void> add_copy(compensation_claim&, std::uint64_t last_recall) const;
  std::vector<departure_id> ids_of(departure_id) const;
  result<sales_channel> channel_of(order_id booking) const;
  bool is_no_show(stored_booking const&, timed_journey const&) const;

  std::mutex paying_;  // so that no payment outdates the copies of another
};

}  // namespace chepiao::compensation
