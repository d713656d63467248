#pragma once

#include <span>
#include <string>

#include "sales/booking/replaced_legs.h"
#include "sales/booking/ticket_pricing.h"

namespace chepiao {

// What becomes of one passenger's products in a change. `tickets` are the new ones, one for each
// leg. Where the operator caused the change, the old products are owed whatever their conditions.
class changed_products {
 public:
  // All arguments must outlive it. `given_back` are the live tickets of the whole party.
  changed_products(pricing const&, replaced_legs const&, ticket_set const& given_back);

  // The pass where it is valid or `is_route_owed`; else the fare that the leg names; else the old
  // fare if it is to be had for the whole party; else the default one. Refusals: unknown_product,
  // product_not_offered.
  result<void> set_fares(std::span<leg_request const>,
                         std::size_t party_size,
                         bool is_route_owed,
                         std::span<held_ticket> tickets) const;

  // Every new leg gets the extras that any old one had, except those `without`. Refusal:
  // product_not_offered.
  result<void> add_extras(std::span<leg_request const>,
                          std::span<std::string const> without,
                          std::span<held_ticket> tickets) const;

  // What the old tickets would not give back stays forfeited on tickets of another fare. Returns
  // the fee on the difference, raised if cheaper tickets would give back some of that.
  minor_units carry_forfeit(minor_units difference_fee, std::span<held_ticket> tickets) const;

  minor_units old_extras_price() const;

 private:
  bool is_owed() const { return at_.now < old_.free_until; }
  ticket_row old_ticket(std::size_t leg) const;  // of the last old leg, beyond it
  ticket_offer const& old_offer(std::size_t leg) const;
  result<void> add_extra(sold_extra const& old, std::size_t nth, held_ticket&) const;

  pricing const& at_;
  replaced_legs const& old_;
  ticket_set const& given_back_;
  ticket_set tickets_;
};

}  // namespace chepiao
