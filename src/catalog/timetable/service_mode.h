#pragma once

// The transport mode of services (docs/reference/timetable-format.md, "Modes").

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "catalog/timetable/timetable.h"
#include "platform/base/transport_mode.h"

namespace chepiao {

// The stated mode, or else that of the service's GTFS route, its kind or its vehicle.
transport_mode mode_of(timetable const&, service const&);

// The mode of a sold leg, by `departure.service`. Works for any id: a withdrawn service keeps its
// mode, and one of which nothing is known has the timetable's main mode.
transport_mode mode_of(timetable const&, service_id);

// The modes of the running services, the most frequent first.
std::span<transport_mode const> modes_of(timetable const&);

// For basic and extended GTFS route types. Whatever is neither on a road nor on water is rail.
transport_mode mode_of_route_type(std::int64_t route_type);

// A mode as people write it: "Bus", "coach", "轮渡".
std::optional<transport_mode> parse_transport_mode(std::string_view);

// What remains of a service of this timetable once it is withdrawn: what past sales still show or
// are followed by.
service withdrawn_service(timetable const&, service const&);

}  // namespace chepiao
