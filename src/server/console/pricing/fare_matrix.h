#pragma once

#include <string_view>

#include <boost/json/object.hpp>

#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"

namespace chepiao::api::admin {

// The schema FareMatrix: the prices between the stations of a service, in one class. `built` is the
// catalog that `view` describes. Throws draft_error.
boost::json::object fare_matrix_json(draft_view const& view,
                                     catalog_bundle const& built,
                                     std::string_view service_key,
                                     field_reader const& query,
                                     instant now);

}  // namespace chepiao::api::admin
