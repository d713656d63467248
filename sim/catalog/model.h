#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sales/command/catalog_impact.h"
#include "sales/event/record.h"
#include "sim/catalog/plan.h"
#include "sim/trips.h"

namespace chepiao::sim::catalog {

// Whether the stop has this delay, or as much more as the stop before it forces on the train.
inline bool is_delayed_by(departure_status const& status, stop_index stop, seconds delay) {
  auto const n = std::to_underlying(stop);
  return status.delay_at(stop) == delay ||
         (n > 0 && delay < status.delay_at(stop) &&
          status.delay_at(stop) <= status.delay_at(static_cast<stop_index>(n - 1)));
}

// A departure that has been opened.
struct modelled_run {
  departure_id id;
  service_plan train;
  std::size_t named_by = 0;  // the serial of the plan whose station names it shows
  formation_plan coaches;
  bool is_restocked = false;  // the operator chose the coaches
  stop_index runs_from{};
  stop_index runs_to{};
  bool was_shortened = false;
  bool is_withdrawn = false;
  bool is_closed = false;
  instant closes_at{};
  departure_status status{};
  std::vector<seat_block> blocks{};
  std::size_t versions_followed = 0;
  std::vector<departure_id> replacements{};  // named by the latest of them

  bool is_cancelled() const { return runs_from == runs_to; }
  bool carries(stop_index from, stop_index to) const { return runs_from <= from && to <= runs_to; }
  instant starts() const { return time_on(id.day, train.stops.front().departs_s); }
  // Whether it kept its coaches when the plan changed them. Requires that it runs in the plan.
  bool has_older_coaches(plan const&) const;
};

struct modelled_ticket {
  std::size_t run = 0;
  held_ticket held;
  leg_facts sold;
  leg_facts latest;
  bool is_live = true;
  bool is_fee_free = false;
  bool is_missed = false;
  bool is_lasting = false;
};

struct modelled_order {
  account_id account{};
  order_id booking{};
  bool is_paid = false;
  std::vector<modelled_ticket> tickets{};
  std::optional<exchange> replaces{};  // while the change is pending
  std::vector<waiting_wish> wishes{};  // while it waits
  std::int64_t deposit = 0;            // likewise
  std::size_t schedule_notices = 0;
  std::optional<payment_begun> open_payment{};  // at a provider; its id is the order's
  std::optional<promo_use> promo{};
  std::int64_t fees = 0;
  bool is_notified = false;  // of a disruption
};

// The sums over a booking's orders.
struct booking_totals {
  std::int64_t kept = 0;  // by the railway: the prices of paid tickets, deposits and fees
  std::int64_t fees = 0;
  bool is_notified = false;
  bool is_changing = false;
  bool awaits_move = false;
};

struct sales_state {
  std::size_t serial = 0;  // of the plan in force
  catalog_version version{};
  std::vector<modelled_run> runs;
  std::map<order_id, modelled_order> orders;
  std::map<order_id, std::vector<order_id>> bookings;  // their orders, by the first
  trip_register trips;
  std::map<std::string, promo_terms> promo_codes;

  modelled_ticket const& ticket(ticket_id id) const {
    return orders.at(id.order).tickets.at(id.index);
  }
  trip_register::ride_source rides() const;
  // Of the booking that has this order.
  booking_trips trips_of(order_id) const;
  booking_totals totals_of(order_id) const;

  // A version can move a train that has run to a later hour, so an id may open once more.
  modelled_run const* find_open(departure_id) const;
  modelled_run const* find(departure_id) const;  // else a closed one; null: never opened
  // Whether it is live and its holder can travel with it.
  bool has_place(modelled_ticket const&) const;
  // For each seat, bit i is set if segment i is taken, blocked or not run.
  std::vector<std::uint32_t> taken_segments(modelled_run const&, place_class_id) const;
};

// The live and the lost tickets.
ticket_set replaced_by(exchange const&);

ride expected_ride(leg_facts const&, departure_status const&, stop_index from, stop_index to);

std::size_t count_free(std::vector<std::uint32_t> const& taken_segments,
                       stop_index from,
                       stop_index to);

// Folds journal records into stations, times and printed seats, and checks each against the plans.
// It shares no code with the engine, and throws `wrong`.
class model {
 public:
  // The plans are by serial, and outlive the model.
  explicit model(std::vector<plan> const& plans) : plans_{&plans} {}

  void fold(record const&);

  sales_state const& state() const { return now_; }
  plan const& in_force() const { return plans_->at(now_.serial); }
  bool is_following() const { return activation_.has_value(); }
  // What the latest complete activation did to tickets.
  impact_counts const& last_impact() const { return last_impact_; }
  // What the railway should have by now.
  std::int64_t money_kept() const;
  // Checks that no request waits for seats that are free. Requires that the waitlist was served.
  void demand_nobody_waits_in_vain(instant now) const;

 private:
  struct activation {
    sales_state before;
    instant at{};
    conflict_policy on_conflict{};
  };

  void on(departure_opened const&, instant);
  void on(departure_closed const&, instant);
  void on(departure_cancelled const&, instant);
  void on(departure_shortened const&, instant);
  void on(departure_restocked const&, instant);
  void on(departure_revised const&, instant);
  void on(departure_status_set const&, instant);
  void on(seats_blocked const&, instant);
  void on(order_reserved const&, instant);
  void on(order_cancelled const& e, instant) { end_order(e.order); }
  void on(order_expired const& e, instant) { end_order(e.order); }
  void on(payment_captured const&, instant);
  void on(payment_begun const& e, instant) { now_.orders.at(e.order).open_payment = e; }
  void on(payment_received const&, instant);
  void on(tickets_refunded const&, instant);
  void on(tickets_changed const&, instant);
  void on(order_waitlisted const&, instant);
  void on(order_widened const&, instant);
  void on(order_granted const&, instant);
  void on(order_affected const&, instant);
  void on(catalog_activated const&, instant);
  void on(catalog_followed const&, instant);
  void on(promo_code_defined const& e, instant) { now_.promo_codes[e.code] = e.terms; }
  void on(auto const&, instant) {}  // the rest says nothing about routes or seats

  modelled_run& run_of(departure_id);
  leg_facts leg_on(modelled_run const&, stop_index from, stop_index to) const;
  void add_tickets(order_id, std::vector<held_ticket> const&);
  void end_order(order_id);
  void demand_refund_fees(record const&) const;
  void demand_possible(order_reserved const&) const;
  void demand_reason(order_affected const&) const;
  void demand_protection(record const&, std::optional<departure_id> delayed) const;
  void demand_free_after_delay(modelled_run const&, instant) const;

  std::vector<plan> const* plans_;
  sales_state now_;
  std::optional<activation> activation_;
  impact_counts last_impact_;
  // Set within the record that is being folded.
  bool is_move_ = false;
  std::vector<order_id> newly_missed_;
  std::optional<departure_id> delayed_;
  std::optional<order_id> paid_late_;  // expired, and is bought again
};

}  // namespace chepiao::sim::catalog
