#pragma once

#include <string>
#include <string_view>

#include <boost/json.hpp>

#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "sales/live_catalog/catalog_snapshot.h"

namespace chepiao::api::v1 {

// Reads a passenger of a request body; errors name fields below `path`. Where documents are
// optional, a passenger without `document_number` has none. Where names are, one may have neither.
// Refusals: invalid_field, document_required.
result<traveller> read_traveller(identity const&,
                                 catalog_snapshot const&,
                                 boost::json::value const&,
                                 std::string const& path,
                                 sale_limits::name_rule = sale_limits::name_rule::required);

// Whether a passenger of this type must give a document number, also where others need not.
bool needs_document(catalog_snapshot const&, std::string_view type);

}  // namespace chepiao::api::v1
