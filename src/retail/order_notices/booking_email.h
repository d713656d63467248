#pragma once

#include "notify/outbox/letter.h"
#include "retail/order_notices/booking_update.h"
#include "retail/order_notices/guest_link.h"
#include "retail/order_notices/recipient.h"

namespace chepiao {

// The email about a booking: what happened, the passengers' options, a link, the itinerary and the
// amounts. It offers only the remedies in the update's journeys. Not for push channels, since it
// has names and may have a guest's token or a voucher's code.
outbound::letter booking_email(booking_update const&,
                               timetable const&,
                               buyer_lookup const&,
                               recipient const&);

}  // namespace chepiao
