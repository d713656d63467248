#pragma once

#include <span>
#include <vector>

#include "sales/booking/orders/check_leg.h"
#include "sales/booking/state/book.h"
#include "sales/offer/ticket_price.h"

// The engine's side of sales/offer: what a price needs of the book, and its tickets as prices.

namespace chepiao {

// For tickets that add_tickets has made. They point into `party` and `places`.
ticket_prices prices_of(std::span<held_ticket const>,
                        std::span<leg_place const> places,
                        std::span<passenger_ref const> party);
void record_prices(point_of_sale const&, std::span<ticket_price const>, std::span<held_ticket>);

// The open passes that the party names.
std::vector<usable_pass> passes_of(book const&, std::span<passenger_ref const>);

// The code's terms, if the account may use it now. Refusals, for the field "promo_code": those of
// sales/command/promo_refusals.h that concern a buyer.
result<promo_share> claim_promo(book const&, point_of_sale const&, promo_claim const&, account_id);

minor_units total_price(std::span<held_ticket const>);
minor_units total_fares(std::span<held_ticket const>);  // without extras
std::size_t units_of(std::span<sold_extra const>, std::string const& code);
// Adds a unit of an extra, and its price.
void add_extra(held_ticket&, sold_extra);
// Takes the amount off the tickets' fares, as a kept discount. It is at most their total.
void keep_discount(minor_units, std::span<held_ticket>);

}  // namespace chepiao
