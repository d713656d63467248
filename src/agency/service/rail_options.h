#pragma once

#include <string>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "agency/dispatch/task.h"
#include "platform/base/result.h"
#include "platform/text/json_fields.h"

// The parameters of rail tasks that choose among the operator's offers. Only their form is checked
// here: the office's host knows what is for sale. Refusal: invalid_field.

namespace chepiao::api::cloud {

// The code of a product, an extra, a passenger type or a promotion, in capitals.
result<boost::json::value> read_offer_code(boost::json::value const&, std::string const& path);
// A number or its text, as text.
result<boost::json::value> read_segment_number(boost::json::value const&, std::string const& path);
// A boolean or, as forms send it, its text.
result<boost::json::value> read_task_flag(boost::json::value const&, std::string const& path);

// Adds a passenger's `type` and `extras`. ADT and CHD become the codes ADULT and CHILD.
result<void> read_passenger_options(json_fields const&, boost::json::object& into);
// Hosts number infants on a lap after the passengers with seats.
result<void> put_infants_last(boost::json::array& passengers, std::string const& path);

// What a terminal must have declared to get these parameters, given in their normal form.
agency::feature_set features_needed(agency::task_type, boost::json::object const&);

}  // namespace chepiao::api::cloud
