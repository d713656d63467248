#pragma once

#include <functional>
#include <string>

#include "identity/accounts/identity.h"
#include "sales/journeys/booking_view.h"
#include "sales/read_model/order_store.h"

// The link by which a buyer opens a booking. That of a guest or a counter buyer is signed.

namespace chepiao {

// When the order's last train arrives, or its pass ends; not before the order was made.
instant journey_end(stored_order const&);
instant journey_end(stored_booking const&);

// Whether the order ever had tickets.
bool was_ticketed(stored_order const&);

struct booking_link {
  std::string address;
  bool has_token = false;  // it opens the booking without signing in
};

// What an email needs from the accounts. It may read the database.
struct buyer_lookup {
  std::function<std::string(passenger_id, order_id booking)> name;  // empty if it is unknown
  std::function<booking_link(booking_view const&, std::string const& recipient)> link;
  // Null for emails that are sent on request or to an unverified address.
  std::function<std::string(voucher_id)> voucher_code{};
  // The name of the reseller that sold to this buyer, or empty. May be null.
  std::function<std::string(account_id)> reseller{};
  // The reference that an imported booking had in the former system. May be null.
  std::function<std::string(order_id)> former_reference{};
  // False if the shop has no payment provider for this currency. May be null.
  std::function<bool(currency)> can_pay_online{};
};
buyer_lookup buyer_lookup_in(identity const&);

}  // namespace chepiao
