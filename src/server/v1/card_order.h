#pragma once

#include <optional>

#include "contract/products.h"
#include "identity/accounts/identity.h"
#include "server/endpoint/context.h"

namespace chepiao::api::v1 {

// The body of an order for a pass or a gift card.
struct card_request {
  order_card command;  // without the order's id, the account and the holder
  std::optional<traveller> holder;
};

// Refusals: those of read_traveller and check_ages, for the field "holder".
result<card_request> read_card_order(request_context const&, contract::NewCardOrder const&);

}  // namespace chepiao::api::v1
