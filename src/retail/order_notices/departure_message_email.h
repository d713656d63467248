#pragma once

#include <string_view>

#include "identity/accounts/identity.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// The email with what staff wrote about one leg of a booking. Their text is unchanged, and the rest
// is in the recipient's language. Reads the database.
outbound::letter departure_message_email(identity const&,
                                         catalog_snapshot const&,
                                         stored_booking const&,
                                         leg_facts const&,
                                         std::string_view text,
                                         recipient const&);

}  // namespace chepiao
