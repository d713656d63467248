#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"

namespace chepiao {

class book;

// An open departure that a timetable has otherwise than the book recorded it.
struct changed_departure {
  struct waitlist_option_ref {
    std::uint32_t order = 0;  // slot
    std::uint16_t index = 0;
  };
  departure_id id;
  std::optional<departure_id> run_by;         // itself or a successor; none: it does not run
  std::vector<waitlist_option_ref> wishes{};  // of the waitlist, for this departure
};

// A timetable that the open departures are known to agree with, where they run in it.
struct followed_timetable {
  timetable const& schedule;
  std::span<departure_id const> except;  // rising
};

// In order of id. Departures without a recorded route are left out, since there is nothing to
// compare. A departure that has followed the timetable is not listed again. `followed` does not
// change the result: it spares comparing the departures of services that stay as they are.
std::vector<changed_departure> changed_departures(
    book const&, timetable const&, std::optional<followed_timetable> const& followed = {});

}  // namespace chepiao
