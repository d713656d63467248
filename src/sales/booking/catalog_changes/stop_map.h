#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "sales/event/itinerary.h"
#include "sales/inventory/stretch.h"

namespace chepiao {

// Where the stops of a recorded route are in a new one. It keeps their order, so stretches that did
// not overlap still do not, and every seat can be kept.
class stop_map {
 public:
  // Each stop stays where it is.
  explicit stop_map(std::size_t stops);
  // Keeps as many stops as possible. Of two calls at one station, the nearer in time is taken.
  // `shift_s` is how much later the day of `to` begins.
  stop_map(itinerary const& from, service const& to, std::int32_t shift_s = 0);

  std::optional<stop_index> operator[](stop_index old) const;  // nothing: it is gone
  std::size_t kept() const;

  // The old stretch on the new route, with its ends moved to stops that remain. An end of the route
  // stays an end. Narrowing may leave nothing (from == to).
  stretch narrowed(stretch) const;
  stretch widened(stretch) const;

 private:
  std::optional<stop_index> first_from(stop_index old) const;
  std::optional<stop_index> last_up_to(stop_index old) const;

  std::vector<std::optional<stop_index>> by_old_;
  stop_index new_last_;
};

}  // namespace chepiao
