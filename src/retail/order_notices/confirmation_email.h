#pragma once

#include "identity/accounts/identity.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/read_model/order_store.h"

// Emails about a booking that are sent on request. They read the database.

namespace chepiao {

// The booking as it is now. The outbox attaches its tickets.
outbound::letter confirmation_email(identity const&,
                                    order_store&,
                                    catalog_snapshot const&,
                                    stored_booking const&,
                                    recipient const&);

// Sends a lost link again.
outbound::letter guest_link_email(identity const&,
                                  order_store&,
                                  catalog_snapshot const&,
                                  stored_booking const&,
                                  recipient const&);

}  // namespace chepiao
