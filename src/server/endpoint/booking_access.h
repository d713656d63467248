#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sales/journeys/booking_view.h"
#include "sales/read_model/order_store.h"
#include "server/endpoint/context.h"

// Lookup of bookings for the handlers of passengers and staff. Staff give no `owner`, and another
// owner's booking is like none. All functions but the templates block. Refusals: unknown_order,
// ambiguous_reference, and those of catch_up_to_show().

namespace chepiao::api {

struct found_booking : booking_view {
  std::vector<money_line> money;  // oldest first
  std::optional<booking_refunds> refunds;
  minor_units reversed{};  // by disputes and external refunds, while some of it is not deducted
  std::vector<voucher_id> blocked_vouchers{};  // those of `refunds`

  order_id id() const { return orders.front().order; }
  account_id owner() const { return orders.front().account; }
  order_view const* find(order_id) const;  // null: not of this booking
};

// The order whose id or reference is the route's first placeholder. An id is not looked up, so its
// owner is not checked.
result<order_id> booking_order_in_path(request_context const&, std::optional<account_id> owner);
result<order_id> booking_order_named(request_context const&,
                                     std::string_view id_or_reference,
                                     std::optional<account_id> owner);

// The booking of this order: what the engine has of it, with remedies, and the rest from the store.
// With a channel, it has the actions that its tickets allow there.
result<found_booking> load_booking(request_context const&,
                                   order_id,
                                   std::optional<account_id> owner,
                                   std::optional<sales_channel> = std::nullopt);
result<found_booking> booking_in_path(request_context const&,
                                      std::optional<account_id> owner,
                                      std::optional<sales_channel> = std::nullopt);

// Of the order's booking, as far as the store knows it.
std::string booking_reference_of(request_context const&, order_id);

// Without the engine, and so without remedies.
found_booking booking_from_store(public_context const&, stored_booking);

// make(the booking in the path) on that pool, for what takes long to make.
template <typename Make>
auto with_booking(request_context const& c,
                  std::optional<account_id> owner,
                  pool_name pool,
                  Make const& make) {
  return c.run_on(pool_name::readers, [&c, owner] { return booking_in_path(c, owner); })
      .then([&c, pool, make](found_booking found) {
        return c.run_on(pool, [make, booking = std::move(found)] { return make(booking); });
      });
}

template <typename Make>
auto with_own_booking(request_context const& c, pool_name pool, Make const& make) {
  return with_booking(c, c.caller, pool, make);
}

}  // namespace chepiao::api
