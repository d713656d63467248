#pragma once

#include "identity/accounts/identity.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "sales/read_model/order_store.h"

// The signed link by which a guest of the web shop opens an order.

namespace chepiao {

// When the order's last train arrives; not before the order was made.
instant journey_end(stored_order const&);

// Whether the order ever had tickets.
bool was_ticketed(stored_order const&);

// Adds the link to an email about the order, if a guest bought it online. Reads the database.
void add_guest_link(identity const&, stored_order const&, outbound::letter&);

// The email that sends a lost link again. Reads the database.
outbound::letter guest_link_email(identity const&, stored_order const&, recipient const&);

}  // namespace chepiao
