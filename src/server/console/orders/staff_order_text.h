#pragma once

#include <array>
#include <span>
#include <string>
#include <string_view>

#include "back_office/order_index/order_lookup.h"
#include "server/console/orders/order_console.h"

// The JSON that the staff's order routes have in common.

namespace chepiao::api::admin::order_console {

// By sales_channel.
inline constexpr auto kChannelNames = std::to_array<std::string_view>({"web", "counter", "agency"});

// An array of schema Order, with `channel` and `customer`.
void append_orders(std::string&, context const&, std::span<indexed_order const>);
// Schema OrderCustomer; null for an account that was erased.
void append_customer(std::string&, identity const&, account_id);
// Schema StaffMember; null for account 0.
void append_staff(std::string&, identity const&, account_id);

// For the audit log: the references of a response's `orders`, as a JSON object.
std::string references_shown(http::response const&);

}  // namespace chepiao::api::admin::order_console
