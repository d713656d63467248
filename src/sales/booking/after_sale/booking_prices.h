#pragma once

#include <deque>
#include <optional>
#include <span>
#include <vector>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/journeys/journeys.h"
#include "sales/offer/settlement.h"
#include "sales/offer/ticket_price.h"

namespace chepiao {

// The ticket's offer. One of format 3 gets its share of the order's promo code, with the terms
// that the code has now.
shared_offer sold_offer(book const&, ticket_id);

// A booking's sold tickets, for pricing what a refund or change leaves of it. It reads the book
// only when it is first asked. Its arguments outlive it, and the book does not change meanwhile.
class booking_prices {
 public:
  // `slot` is that of any order of the booking.
  booking_prices(book const& b, sale const& s, std::uint32_t slot, sale_context context)
      : book_{b}, sale_{s}, slot_{slot}, at_{s.rules, context} {}
  booking_prices(booking_prices const&) = delete;
  booking_prices& operator=(booking_prices const&) = delete;

  point_of_sale const& at() const { return at_; }
  std::span<travel_plan const> plans();

  // The fares of live or lost tickets, before their discounts.
  minor_units fares_of(ticket_set const&);

  // Prices the booking with the tickets `fresh`, which have their fares, in place of `replaced`.
  // What only those `excused` of them take from the others counts as lost earlier. The caller adds
  // the step's balance and limits.
  booking_step step(ticket_set const& replaced,
                    ticket_set const& excused,
                    std::span<ticket_price> fresh = {});

  // Refusal: change_pending, if an unpaid change was priced with discounts of these tickets.
  result<void> check_no_change_depends_on(ticket_set const&);

  // Gives this much of what was reclaimed back, from the orders that have it.
  std::vector<discount_returned> return_reclaimed(minor_units, refund_cause) const;

 private:
  struct sold_ticket {
    ticket_id id;
    bool is_live = true;  // otherwise it is lost
    shared_offer offer;
    ticket_price price;
  };

  std::span<sold_ticket const> sold();
  void add_leg(passenger_ref const&, journey_leg const&);
  bool has_discounts() const;
  minor_units unearned(ticket_set const& without, std::span<ticket_price> fresh);

  book const& book_;
  sale const& sale_;
  std::uint32_t slot_;
  point_of_sale at_;
  std::optional<std::vector<travel_plan>> plans_;
  std::deque<offered_leg> legs_;
  std::vector<sold_ticket> sold_;
  std::optional<minor_units> unearned_now_;
};

}  // namespace chepiao
