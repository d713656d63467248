#pragma once

#include "agency/directory/sale_rows.h"
#include "contract/resellers.h"
#include "server/endpoint/context.h"

namespace chepiao::api::resellers {

// A month's statement of the account that has these terms, as JSON or as a file. Blocks. Refusal:
// invalid_field (month).
result<http::response> statement_response(request_context const&,
                                          offices::sales_terms const&,
                                          contract::AccountStatementQuery const&);

}  // namespace chepiao::api::resellers
