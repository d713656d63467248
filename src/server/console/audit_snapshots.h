#pragma once

#include <string>
#include <string_view>

// Audit snapshots that several areas or the command line use. Each is JSON, or empty if there is no
// such thing. They may block.

namespace chepiao {
class job_board;
class pipeline;
struct timetable;
}  // namespace chepiao

namespace chepiao::api {
struct request_context;
}

namespace chepiao::api::console {

std::string departure_snapshot(timetable const&, pipeline&, std::string_view id);
std::string job_snapshot(timetable const&, job_board&, std::string_view name);
// Of the order in the path, without names.
std::string order_snapshot(request_context const&);
// The same for each order of the booking in the path, by reference.
std::string booking_snapshot(request_context const&);

}  // namespace chepiao::api::console
