#pragma once

#include <string_view>
#include <vector>

#include "contract/order_quotes.h"
#include "identity/accounts/identity.h"
#include "sales/command/reply.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

// The price of a new order, with a token that holds a request about the same `subject` to it.
contract::OrderQuote order_quote_json(request_context const&,
                                      quote_view const&,
                                      std::vector<known_traveller> const&,
                                      std::string_view subject);

}  // namespace chepiao::api::v1
