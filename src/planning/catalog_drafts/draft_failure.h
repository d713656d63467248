#pragma once

// Why a draft that nobody was watching could not be activated.

#include <string_view>

#include <boost/json/object.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_versions/catalog_service.h"

namespace chepiao {

// With its `problems` and `risks`, and the first change that was not accepted in its text.
draft_error error_of(activation_outcome const& refused);

// For draft::failure. `during` is "upload" or "activation".
boost::json::object failure_json(draft_error const&, std::string_view during, instant at);

}  // namespace chepiao
