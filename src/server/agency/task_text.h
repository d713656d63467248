#pragma once

#include <boost/json/object.hpp>

#include "agency/tasks/task_row.h"

namespace chepiao::api {
struct agency_cloud;
}

// Tasks as JSON. All of it reads databases.

namespace chepiao::api::cloud {

// As signed callers are told of it: taskId, status, result ...
boost::json::object wire_text_of(agency_cloud&, bureau::task_row const&);

// As lists of pages show it.
boost::json::object line_of(agency_cloud const&, bureau::task_row const&);
// With what it is about, its result, and all that happened to it.
boost::json::object detail_of(agency_cloud&, bureau::task_row const&);

// Its result from a byte on, at most bureau::kInlineMax bytes: {"offset", "bytes" of all, "part" in
// base64, "next": where the following part begins, null after the last}.
boost::json::object result_part_of(agency_cloud&, agency::task_id, std::uint64_t start);

// RFC 3339, on the operator's clock; null for nothing.
boost::json::value time_text(agency_cloud const&, std::optional<instant>);

}  // namespace chepiao::api::cloud
