#pragma once

#include <chrono>
#include <vector>

#include "identity/accounts/guest_checkouts.h"
#include "sales/read_model/order_store.h"
#include "server/endpoint/context.h"

// The scope of guest tokens. restrict_guests() applies it to every operation that guests may call.

namespace chepiao::api::v1 {

// Refusal: guest_checkout_off.
result<void> check_guest_checkout_on(request_context const&);

// What guest_checkouts::verify() leaves open: the guest and their address are still there, and a
// link has not expired. Blocks. Refusals: guest_link_invalid, guest_link_expired.
result<void> check_guest_grant(request_context const&, guest_grant const&);

// How long after the last arrival the links to a booking work: for as long as its guest is kept, if
// it has earned compensation. Blocks.
std::chrono::days guest_link_lifetime(back_office_db&, order_id booking);

// A link lasts longer than it says for that reason, or if its booking was changed to a later train.
// Blocks.
result<instant> guest_grant_expiry(request_context const&, guest_grant const&);

// The orders that the grant opens, newest first. Blocks.
result<std::vector<stored_order>> guest_orders(request_context const&, guest_grant const&);

// Queues each paid booking for the guest's present address: its tickets, or else its link. Blocks.
result<void> confirm_bookings_again(request_context const&, guest_grant const&);

// Replaces a guest's address, tells the old one which bookings that concerns, and drops their
// unsent emails to it. Blocks. Refusals: as guest_checkouts::correct_email and outbox::drop_topics.
result<void> replace_guest_email(request_context const&, email_change);

}  // namespace chepiao::api::v1
