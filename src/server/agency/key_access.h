#pragma once

#include <string>
#include <string_view>

#include <boost/json/object.hpp>

#include "agency/directory/api_config.h"
#include "server/agency/native.h"

// What the handlers that deal with API keys have in common.

namespace chepiao::api::cloud {

// The caller's own key, or that of a user whom they administer. Refusal: not_found.
result<offices::api_config> visible_key(asking const&, std::string_view key_id);

// A URL as people paste it, without the blanks around it. Empty if the field is missing, null or
// blank. Refusal: invalid_field.
result<std::string> read_url(boost::json::object const&,
                             std::string_view name,
                             std::string const& field);

}  // namespace chepiao::api::cloud
