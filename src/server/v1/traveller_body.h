#pragma once

#include <string>

#include <boost/json.hpp>

#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "sales/command/sale_limits.h"

namespace chepiao::api::v1 {

// Reads a passenger of a request body; errors name fields below `path`. Where documents are
// optional, a passenger without `document_number` has none. Refusals: invalid_field,
// document_required.
result<traveller> read_traveller(identity const&,
                                 sale_limits::identity_rule,
                                 boost::json::value const&,
                                 std::string const& path);

}  // namespace chepiao::api::v1
