#pragma once

#include <string_view>

#include <boost/json/array.hpp>

#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"

namespace chepiao {

// The stations that each line of `names` means, as `name` and `stations`. A line is a code or a
// whole name in any case and width. Only the best kind of match is listed: the exact code, then the
// name, then other names. Refuses more than 200 lines.
draft_result<boost::json::array> station_matches(draft_view const&, std::string_view names);

}  // namespace chepiao
