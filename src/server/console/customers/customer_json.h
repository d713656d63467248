#pragma once

#include <string>

#include <boost/json.hpp>

#include "catalog/timetable/timetable.h"
#include "identity/accounts/customer.h"
#include "platform/http_server/server.h"

namespace chepiao::api::admin {

// The `Customer` of the contract.
boost::json::object customer_json(timetable const&, customer const&);

std::string_view status_name_of(customer const&);

// For the audit log: the ids in a response that lists customers, so that it shows who was seen.
std::string listed_customer_ids(http::response const&);

}  // namespace chepiao::api::admin
