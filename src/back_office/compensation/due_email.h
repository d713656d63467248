#pragma once

#include "back_office/compensation/claim_service.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"

namespace chepiao::compensation {

// The email that says what a booking's late journeys have earned, and how to get it. Reads the
// database.
outbound::letter due_email(identity const&,
                           catalog_snapshot const&,
                           assessed_booking const&,
                           recipient const&);

}  // namespace chepiao::compensation
