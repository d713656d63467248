#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/money.h"
#include "platform/base/result.h"

// What ties an agency user to the bookings that their funds have paid for (ADR 16). Functions
// block, and throw when a database cannot be read.

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Before a user is deleted. A sale is open while the engine has it and it is not wholly refunded,
// or while a refund of it is due or not handed over. Refusals: reseller_has_sales, and the engine's
// temporary ones.
result<void> check_no_open_sales(api::agency_cloud&, account_id user);

// Of a payment from an agency's funds. Its refunds then stay due until staff settle them by hand.
bool is_payer_deleted(api::agency_cloud&, payment_id);

struct booking_seller {
  std::string name;              // the company, or else the username
  std::vector<order_id> orders;  // those that its funds paid for
  minor_units handed_over{};     // the refunds that it has paid to the passenger
};

// Nothing if no reseller has sold to this customer, or if it has been deleted.
std::optional<booking_seller> reseller_of(api::agency_cloud&, account_id customer);

}  // namespace chepiao::agency
