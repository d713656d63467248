#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <stdexcept>
#include <unordered_map>
#include <vector>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/event/record.h"
#include "sales/read_model/money_line.h"
#include "sales/read_model/notice.h"
#include "sales/read_model/order_schema.h"
#include "sales/read_model/provider_fold.h"
#include "sales/read_model/route_fold.h"

namespace chepiao {

// An event speaks of an order that the store has never seen: rebuild the store.
class store_mismatch : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

// Turns records into rows, within the caller's transaction. An order made and changed within one
// transaction is written once, as what became of it. Throws sql::error, store_mismatch.
class order_fold {
 public:
  explicit order_fold(sql::connection&);

  // In each transaction before the first fold: what an undone one numbered is free again.
  void begin();
  // The record stays where it is until write().
  void fold(record const&);
  // In each transaction after the last fold.
  void write();
  void set_applied_seq(std::uint64_t);
  std::uint64_t applied_seq();

 private:
  void on(instant, departure_opened const&);
  void on(instant, keys_forgotten const&) {}
  void on(instant, departure_closed const&) {}
  void on(instant, orders_settled const&) {}
  void on(instant, order_reserved const&);
  void on(instant, order_cancelled const&);
  void on(instant, order_expired const&);
  void on(instant, payment_captured const&);
  void on(instant, order_ticketed const&);
  void on(instant, tickets_refunded const&);
  void on(instant, tickets_changed const&);
  void on(instant, order_waitlisted const&);
  void on(instant, order_granted const&);
  void on(instant, waitlist_served const&) {}
  void on(instant, order_widened const&);
  void on(instant, departure_cancelled const&);
  void on(instant, departure_shortened const&);
  void on(instant, departure_restocked const&);
  void on(instant, disruption_served const&) {}
  void on(instant, ticket_checked_in const&) {}  // of use until the departure is over
  void on(instant, payment_begun const& e) { provider_.on(e); }
  void on(instant at, payment_received const& e) { provider_.on(at, e); }
  void on(instant, payment_ended const&) {}
  void on(instant at, payout_settled const& e) { provider_.on(at, e); }
  void on(instant at, reversal_recorded const& e) { provider_.on(at, e); }
  void on(instant, payments_forgotten const&) {}
  void on(instant, balance_changed const&) {}
  void on(instant, hall_opened const&) {}
  void on(instant, hall_closed const&) {}
  void on(instant, day_closed const&);
  void on(instant, catalog_activated const&) {}
  void on(instant, catalog_followed const&) {}
  void on(instant, departure_described const& e) { routes_.on(e); }
  void on(instant, departure_revised const&);
  void on(instant, departure_status_set const& e) { routes_.on(e); }
  void on(instant, seats_blocked const&) {}
  void on(instant, order_affected const&);
  void on(instant, promo_code_defined const&) {}

  // An order of this transaction. What it points to is of the records.
  struct new_order {
    instant at{};
    order_id order;
    account_id account{};
    currency money;
    instant expires_at{};
    std::vector<held_ticket> const* tickets = nullptr;  // null: it waits for seats
    exchange const* replaces = nullptr;
    promo_use const* promo = nullptr;
    order_waitlisted const* waits_for = nullptr;
    order_status status = order_status::reserved;
    minor_units returned{};
    minor_units credit{};
    std::uint64_t refunded = 0;
    std::uint64_t changed = 0;
  };

  // Tickets that went, and how that left their order.
  struct gone {
    order_id order;
    std::uint64_t tickets = 0;
    minor_units returned{};
    order_status how{};  // refunded or changed
  };

  // A line of a statement; written after the orders of the transaction.
  struct moved {
    instant at{};
    order_id order;
    money_move what{};
    payment_method method{};
    minor_units amount{};
  };

  // What somebody is to be told; written likewise.
  struct told {
    instant at{};
    notice_kind kind{};
    order_id order;
    std::optional<order_id> other;
    minor_units amount{};
    seconds delay{};
    bool fee_free = false;
  };

  new_order& add_new(order_id, new_order);
  new_order* find_new(order_id);
  void write_new();
  order_waitlisted waiting_of(order_id);
  void set_waiting(order_waitlisted const&);
  void lose(gone const&);
  minor_units give_up(order_id, order_status);  // the deposit of one that had waited, else nothing
  std::optional<exchange> replaced_by(order_id);
  void note(moved const&);
  void write(moved const&);
  void write(told const&);
  void insert(new_order const&);
  void insert_order(std::int64_t order_no, new_order const&);
  void insert_ticket(std::int64_t order_no, std::size_t index, held_ticket const&);
  void set_place(departure_restocked::new_place const&);
  void set_status(order_id, order_status);
  void require_one_change(order_id) const;

  sql::connection& db_;
  sql::statement insert_order_;
  sql::statement insert_ticket_;
  sql::statement set_status_;
  sql::statement lose_;
  sql::statement give_up_;
  sql::statement grant_;
  sql::statement set_returned_;
  sql::statement set_place_;
  sql::statement get_exchange_;
  sql::statement get_waiting_;
  sql::statement set_waiting_;
  sql::statement get_order_no_;
  sql::statement insert_notice_;
  sql::statement insert_money_;
  sql::statement insert_closed_day_;
  provider_fold provider_;
  route_fold routes_;
  sql::statement set_applied_;
  sql::statement get_applied_;
  sql::statement get_last_order_no_;
  std::int64_t last_order_no_ = 0;
  std::vector<new_order> new_;  // not written yet
  std::vector<told> notices_;
  std::vector<moved> money_;  // written after the orders
  std::unordered_map<order_id, std::size_t> new_by_id_;
};

}  // namespace chepiao
