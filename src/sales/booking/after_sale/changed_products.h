#pragma once

#include <span>
#include <string>

#include "sales/booking/after_sale/replaced_legs.h"
#include "sales/offer/ticket_price.h"

namespace chepiao {

// What becomes of one passenger's products in a change, which has one new ticket for each leg.
// Where the operator caused the change, the old products are owed whatever their conditions.
class changed_products {
 public:
  // All arguments must outlive it. `given_back` are the live tickets of the whole party.
  changed_products(book const&,
                   point_of_sale const&,
                   replaced_legs const&,
                   ticket_set const& given_back);

  // The fare that the leg names; else the old fare if it is to be had for the whole party; else the
  // default one. The pass pays where it is valid, and for all that it did if `is_route_owed`.
  // Refusals: unknown_product, product_not_offered.
  result<void> charge(leg_request const&,
                      std::size_t party_size,
                      bool is_route_owed,
                      ticket_price&) const;

  // Completes a ticket whose price is recorded. It gets the extras that any old leg had, except
  // those `without`. Further legs take no ride and no more for extras if `is_route_owed`.
  // Refusal: product_not_offered.
  result<void> complete(leg_request const&,
                        std::span<std::string const> without,
                        bool is_route_owed,
                        ticket_price const&,
                        held_ticket&) const;

  // What the old tickets would not give back stays forfeited on tickets of another fare. Returns
  // the fee on the difference, raised if cheaper tickets would give back some of that.
  minor_units carry_forfeit(minor_units difference_fee, std::span<held_ticket> tickets) const;

  // Of the live and the lost tickets.
  ticket_set const& old_tickets() const { return tickets_; }
  minor_units old_fares_paid() const;

 private:
  bool is_owed() const { return at_.now < old_.free_until; }
  ticket_row old_ticket(std::size_t leg) const;  // of the last old leg, beyond it
  ticket_offer const& old_offer(std::size_t leg) const;
  product const* owed_fare(leg_request const&, std::size_t leg) const;  // may be null
  result<void> add_extra(sold_extra const& old,
                         std::size_t nth,
                         bool is_route_owed,
                         ticket_price const&,
                         held_ticket&) const;

  book const& book_;
  point_of_sale const& at_;
  replaced_legs const& old_;
  ticket_set const& given_back_;
  ticket_set tickets_;
  std::optional<usable_pass> pass_;
};

}  // namespace chepiao
