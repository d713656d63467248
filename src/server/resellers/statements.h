#pragma once

#include <string>

#include "contract/resellers.h"
#include "server/endpoint/context.h"

namespace chepiao::api::resellers {

// A reseller or a billing account.
struct statement_holder {
  account_id account{};
  std::string zone;     // of its months
  std::string user;     // the username or customer number
  std::string company;  // may be empty
};

// A month's statement, as JSON or as a file. Blocks. Refusal: invalid_field (month).
result<http::response> statement_response(request_context const&,
                                          statement_holder const&,
                                          contract::AccountStatementQuery const&);

}  // namespace chepiao::api::resellers
