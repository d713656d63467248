#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "platform/base/result.h"
#include "server/grpc/schema.h"

// The mapping between protobuf messages and the JSON of /api/v1. It differs from protobuf's own:
// names are snake case, integers are numbers, and SEAT_STATUS_FREE is "free".

namespace chepiao::api::rpc {

// The field's name in JSON: its json_name option if it has one.
std::string const& member_name(pb::FieldDescriptor const&);

// Leaves out the fields that have their default. Refuses an enum number that has no name.
result<boost::json::object> to_json(pb::Message const&);

// Skips nulls, and the members and enum values that the message does not know. Throws if a member
// has the wrong type.
void from_json(boost::json::object const&, pb::Message&);

}  // namespace chepiao::api::rpc
