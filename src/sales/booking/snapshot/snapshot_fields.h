#pragma once

#include <cstdint>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"

// Encoding of the fields that several parts of a snapshot have in common.

namespace chepiao {

inline void require_intact(bool holds, char const* what) {
  if (!holds) {
    throw corrupt_bytes{what};
  }
}

inline void put(byte_writer& out, instant at) {
  out.put(at.time_since_epoch().count());
}

inline instant get_instant(byte_reader& in) {
  return instant{milliseconds{in.get<milliseconds::rep>()}};
}

inline void put(byte_writer& out, departure_id id) {
  out.put(id.service);
  out.put(id.day.days);
}

inline departure_id get_departure(byte_reader& in) {
  auto const service = service_id{in.get<std::uint32_t>()};
  return {service, service_day{in.get<std::int32_t>()}};
}

}  // namespace chepiao
