#pragma once

#include <cstdint>
#include <set>
#include <tuple>
#include <unordered_map>
#include <vector>

#include "sales/event/record.h"
#include "sales/verify/compensation_check.h"
#include "sales/verify/findings.h"
#include "sales/verify/forgotten_order_ids.h"
#include "sales/verify/key_check.h"
#include "sales/verify/order_table.h"
#include "sales/verify/recall_check.h"
#include "sales/verify/seat_check.h"

namespace chepiao {

// Orders go through their states in order, money adds up, and a caller was told what is.
class order_check {
 public:
  // Before the record's events are folded.
  void record_begins(record const&, findings&) const;
  void reserved(order_reserved const&, instant at, seat_check&, findings&);
  void cancelled(order_cancelled const&, seat_check&, findings&);
  void expired(order_expired const&, instant at, seat_check&, findings&);
  void captured(payment_captured const&, instant at, findings&);
  void ticketed(order_ticketed const&, findings&);
  void refunded(tickets_refunded const&, instant at, seat_check&, findings&);
  void changed(tickets_changed const&, seat_check&, findings&);
  void waitlisted(order_waitlisted const&, instant at, findings&);
  void widened(order_widened const&, findings&);
  void granted(order_granted const&, instant at, seat_check&, findings&);
  void ordered(card_ordered const&, instant at, findings&);
  void issued(card_issued const&, findings&);
  void refunded(card_refunded const&, instant at, findings&);
  void refunded(discount_returned const&, findings&);
  void refunded(fee_returned const&, findings&);
  void compensated(tickets_compensated const&, compensation_check&, findings&);
  // The money and rides of a refund that follows its order_recalled.
  void refunded(order_recalled const&, recall_check::refund const&, findings&);
  account_id account_of(order_id);  // none for an unknown order
  void voided(sale_voided const&, findings&);
  void closed(card_closed const&, instant at, findings&);
  void redeemed(voucher_redeemed const&, instant at, findings&);
  voucher_check& vouchers() { return vouchers_; }
  // Once, with a ticket that is good.
  void checked_in(ticket_checked_in const&, instant at, findings&);
  void undone(check_in_undone const&, findings&);
  // Tickets get other places: all of them leave the old ones before any takes a new one.
  void restocked(departure_restocked const&, seat_check&, findings&);
  // Likewise, and every live ticket and wish is listed; a ticket keeps its stations or loses its
  // place. True if one that had a place loses it.
  bool revised(departure_revised const&, seat_check&, findings&);
  void affected(order_affected const&, seat_check&, findings&);
  void closed(departure_closed const&);
  // Nothing may happen to them any more; the keys that answered with them are gone.
  void settled(orders_settled const&, instant at, key_check const&, seat_check&, findings&);
  // After all events of the record. `key` is the number of its idempotency key, or 0.
  void told(recorded_result const&, std::uint64_t key, findings&);
  // A record ends: nothing may be left between two states.
  void record_ends(findings&);
  void pack() { orders_.pack(); }  // between records
  void sweep(instant now);         // likewise; forgets settled orders

  std::size_t size() const { return orders_.size(); }
  std::size_t in_status(order_status status) const { return orders_.in_status(status); }
  std::int64_t captured_minor() const { return captured_; }
  std::int64_t returned_minor() const { return returned_; }

  static auto members(auto& self) {
    auto& [orders, forgotten_ids, orders_on, paid_in_record, captured, returned, vouchers] = self;
    return std::tie(orders, forgotten_ids, orders_on, paid_in_record, captured, returned, vouchers);
  }

 private:
  using order = audited_order;
  order* find(order_id, findings&);
  // The old tickets of a split give up their places. Returns their departure.
  std::optional<departure_id> vacate(exchange const&, seat_check&, findings&);
  void begin_change(order_reserved const&, order&, instant at, seat_check const&, findings&);
  void end_change(order&);
  // The tickets are gone to the order of the event; their price.
  std::int64_t exchange_part(tickets_changed const&, order&, order_tickets, seat_check&, findings&);
  void rebook(order_tickets, findings&);
  std::int64_t worth(ticket_set const&);
  bool about_to_change(order const&, order_id, std::vector<std::uint8_t> const&);
  void give_up(order&, auto const& event, order_status, seat_check&, findings&);
  // Counts the tickets as gone; their price.
  std::int64_t lose(order&, order_id, std::vector<std::uint8_t> const&, seat_check&, findings&);
  std::int64_t amount_due(order const&);
  // As credit on the voucher if there is one, else by the route or to the order's payments.
  void pay_back(
      order&, std::int64_t amount, refund_route const&, findings&, voucher_id credit = {});
  audited_card* find_card(order_id);
  void use_passes(order_reserved const&, findings&);
  void count_ride(held_ticket const&, int step);
  // A pending change of extras has exactly the places of the tickets that it replaces.
  void check_borrowed_places(order_id, findings&);
  void check_borrowers_of(std::set<order_id> const& moved, findings&);
  static void check_price(held_ticket const&, order_id, findings&);
  static bool is_unpaid(order const&);
  void index_order(departure_id, std::uint32_t number);
  void revise_wishes(departure_revised const&, findings&);
  void rename_departure(departure_id from, departure_id to);
  static bool is_live(order const&, std::size_t ticket);
  static bool are_fee_free(order const&,
                           std::vector<std::uint8_t> const&,
                           instant at,
                           seat_check const&);
  static bool is_used(order const&, std::vector<std::uint8_t> const&);
  static void note_gone(order&);
  static bool is_over(order const&, seat_check const&);

  order_table orders_;
  forgotten_order_ids forgotten_ids_;
  // Numbers of the orders that have had a ticket or a wish for a departure, until it closes.
  std::unordered_map<departure_id, std::vector<std::uint32_t>> orders_on_;
  std::vector<order_id> paid_in_record_;
  std::int64_t captured_ = 0;
  std::int64_t returned_ = 0;
  voucher_check vouchers_;
};

}  // namespace chepiao
