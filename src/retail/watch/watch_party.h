#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "retail/watch/watch_job.h"
#include "retail/watch/watch_options.h"
#include "sales/command/reply.h"

// Which passengers of a watch job still need a ticket.

namespace chepiao {

// One entry for each passenger of the wish.
std::vector<watched_passenger> party_of(watch_job const&);
// Those that the job looks for, in the order of its wish.
std::vector<passenger_ref> waiting_passengers(watch_job const&);
// Whether everybody has an order of the job or a paid ticket. A hold or a waitlist place may lapse.
bool is_party_served(watch_job const&);
// How many orders with seats the job has made.
std::size_t order_count(watch_job const&);

// The party after an order of the job's own.
std::vector<watched_passenger> party_after(watch_job const&,
                                           order_id,
                                           std::span<held_ticket const>);
// The party by the account's orders, except the job's own holds and tickets.
// A ticket, hold or waitlist place counts if it is for the
// whole ride of one of the options, in any class. A ticket that has counted once does so until its
// booking has none for that passenger, also after a change or once its train has left.
std::vector<watched_passenger> party_by(watch_job const&,
                                        std::span<watch_option const>,
                                        std::span<order_view const> orders);

// A train that somebody of the party is on, or waits for.
struct watch_companion {
  departure_id departure;
  std::optional<order_id> order;  // none if another account bought it
};
// On the job's options, as the account's orders have them now: after changes, refunds and expiry.
// Those with seats come first.
std::vector<watch_companion> companions_of(watch_job const&,
                                           std::span<watch_option const>,
                                           std::span<order_view const> orders);

// What has become of the passenger's ticket in an order, which may be for others too: `changed`
// only while a later order has one. `orders` are the account's latest, if the order has changes.
order_status ticket_status(passenger_ref const&,
                           order_view const&,
                           std::span<order_view const> orders);

// Whether one of these orders has a valid ticket for the passenger anywhere on that departure.
bool is_on_departure(passenger_ref const&, departure_id, std::span<order_view const> orders);

}  // namespace chepiao
