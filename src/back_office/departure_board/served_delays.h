#pragma once

#include <cstdint>
#include <vector>

#include "back_office/departure_board/departure_record.h"
#include "catalog/timetable/position.h"

namespace chepiao {

// As departure_status::delays_s. Nothing leaves the stop at which a departure ends, so only its
// arrival there can be late.
inline std::vector<std::int32_t> served_delays(departure_record const& d) {
  auto out = d.status.delays_s;
  if (auto const last = position(d.runs_to); !d.is_cancelled() && last < out.size()) {
    out[last] = static_cast<std::int32_t>(d.status.arrival_delay_at(d.runs_to).count());
  }
  return out;
}

}  // namespace chepiao
