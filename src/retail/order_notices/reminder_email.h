#pragma once

#include <optional>

#include "identity/accounts/identity.h"
#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "sales/live_catalog/live_catalog.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// Scheduled times of departure later than `after`, up to and including `until`.
struct reminder_window {
  instant after{};
  instant until{};

  bool contains(instant at) const { return after < at && at <= until; }
};

// The reminder of the booking's journeys that begin in the window. Nothing if there is none that
// can be travelled: the buyer of a broken one has been told what to do. Reads the database.
std::optional<outbound::letter> reminder_email(identity const&,
                                               catalog_snapshot const&,
                                               stored_booking const&,
                                               reminder_window,
                                               recipient const&);

}  // namespace chepiao
