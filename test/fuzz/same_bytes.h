#pragma once

#include "catalog/timetable/timetable.h"
#include "catalog/timetable/timetable_wire.h"
#include "platform/base/check.h"

namespace chepiao::fuzz {

// A timetable is the same after it was stored and loaded.
inline void check_round_trip(timetable const& schedule) {
  auto const bytes = encode_timetable(schedule, 0);
  auto again = decode_timetable(bytes);
  CHECK(encode_timetable(again, 0) == bytes);
  again.build_index();
}

}  // namespace chepiao::fuzz
