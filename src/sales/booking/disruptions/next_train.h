#pragma once

#include <cstddef>
#include <optional>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/booking/orders/check_leg.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/event/itinerary.h"

namespace chepiao {

struct onward_trip {
  station_id from{};
  station_id to{};
  instant not_before{};
  std::size_t seats = 1;
};

// The first direct train, on the day of `not_before` or the next, that is on sale and has the seats
// free in one class. Scheduled times count, because a delay may shrink.
std::optional<leg_place> next_train(book const&, sale const&, onward_trip const&, instant now);

}  // namespace chepiao
