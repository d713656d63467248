#pragma once

#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "sales/command/reply.h"

namespace chepiao::api {

constexpr std::string_view status_name(bool is_cancelled, bool is_late) {
  if (is_cancelled) {
    return "cancelled";
  }
  return is_late ? "delayed" : "scheduled";
}

// How a leg runs, as JSON members that each begin with a comma: status, expected_departs_at,
// expected_arrives_at, and the platforms that are known. The times given are the scheduled ones.
void append_leg_status(std::string&,
                       leg_status const&,
                       instant departs,
                       seconds departs_offset,
                       instant arrives,
                       seconds arrives_offset);

}  // namespace chepiao::api
