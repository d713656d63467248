#pragma once

#include <vector>

#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::console {

// The accounts of drivers. Those who are `assigned` may stay without the role, which single sign-on
// gives only for hours. Refusal: not_a_driver.
result<std::vector<account_id>> drivers_named(request_context const&,
                                              std::vector<contract::text> const& usernames,
                                              std::vector<account_id> const& assigned,
                                              char const* field);

}  // namespace chepiao::api::console
