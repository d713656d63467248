#pragma once

#include <optional>
#include <string>
#include <vector>

#include "catalog/timetable/timetable.h"
#include "identity/abuse/rate_limits.h"
#include "identity/accounts/identity.h"
#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/command/sale_limits.h"
#include "sales/orders/order_service.h"
#include "server/v1/new_order.h"

namespace chepiao::api::v1 {

// Who wants to buy what: the body of POST /orders and of /order-quotes.
struct order_wish {
  account_id account{};
  new_order order;
  bool by_guest = false;
  std::optional<asker> guesser{};  // if the order names a promo code
};

// Refusals: unauthenticated, and those of read_new_order.
result<order_wish> read_order_wish(timetable const&,
                                   sale_limits const&,
                                   identity const&,
                                   http::request const&);

// What is asked, once the travellers have ids: text without personal data.
std::string meaning_of(new_order const&, std::vector<known_traveller> const&);

// What a quote for it is about.
std::string subject_of(order_wish const&, std::string const& meaning);

// Without the quoted cost and the waiting-room admission.
sales::order_request order_request_of(order_wish&&, std::vector<known_traveller> const&, order_id);

}  // namespace chepiao::api::v1
