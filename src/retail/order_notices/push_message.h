#pragma once

#include "notify/outbox/letter.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/recipient.h"

namespace chepiao {

// The short message about a booking for a push channel. Webhooks pass its facts on, so their names
// and formats are stable. It has no passenger's name and no token.
outbound::letter push_message(booking_update const&, timetable const&, recipient const&);

}  // namespace chepiao
