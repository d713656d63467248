#include "server/common/leg_status_text.h"

#include <algorithm>

#include "platform/text/json_text.h"

namespace chepiao::api {

void append_leg_status(std::string& out,
                       leg_status const& status,
                       instant departs,
                       seconds departs_offset,
                       instant arrives,
                       seconds arrives_offset) {
  auto const is_late = status.departure_delay > seconds{0} || status.arrival_delay > seconds{0};
  out += ",\"status\":\"";
  out += status_name(status.cancelled, is_late);
  out += "\",\"expected_departs_at\":";
  auto const leaves = departs + status.departure_shift();
  append_time(out, leaves, departs_offset);
  out += ",\"expected_arrives_at\":";
  // Delays are announced stop by stop, and may contradict each other.
  append_time(out, std::max(arrives + status.arrival_delay, leaves), arrives_offset);
  if (!status.departure_platform.empty()) {
    out += ",\"departure_platform\":";
    append_quoted(out, status.departure_platform);
  }
  if (!status.arrival_platform.empty()) {
    out += ",\"arrival_platform\":";
    append_quoted(out, status.arrival_platform);
  }
}

}  // namespace chepiao::api
