#pragma once

#include <boost/json/object.hpp>

#include "agency/dispatch/command.h"

namespace chepiao::api::cloud {

// Some programs encode their result twice. Replaces such a text by the object in it.
void decode_text_result(boost::json::object& body);

// Reads the PNR, ticket count and fare of a simple terminal's report, from the body or else from
// its `result`. What cannot be read is left out: the work is done, so its report must not be
// refused.
void read_simple_details(boost::json::object const& body, agency::report_task& into);

}  // namespace chepiao::api::cloud
