#pragma once

#include <vector>

#include "notify/outbox/outbox.h"
#include "retail/order_notices/booking_update.h"

namespace chepiao {

// What staff have to tell the buyer if the message about this update does not arrive.
std::vector<outbound::owed_news> news_owed_for(booking_update const&);

}  // namespace chepiao
