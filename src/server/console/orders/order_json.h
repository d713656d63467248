#pragma once

#include <array>
#include <optional>
#include <string_view>

#include "back_office/reporting/reporting_store.h"
#include "contract/schemas/OrderCustomer.h"
#include "identity/accounts/customer_directory.h"
#include "platform/base/bytes.h"
#include "server/endpoint/order_access.h"

// What the staff's views of orders have in common.

namespace chepiao::api::console {

// By sales_channel.
inline constexpr auto kOrderChannels =
    std::to_array<std::string_view>({"web", "counter", "agency"});

// For what must not miss an order: refused while a read model is behind.
inline result<void> catch_up_read_models(request_context const& c) {
  if (!c.reporting.catch_up()) return refuse(c.reporting.reason_for_lag());
  return order_history(c).catch_up();
}

inline contract::rendered_json masked_order_json(request_context const& c,
                                                 order_view const& order) {
  auto renderer = order_renderer(c);
  renderer.names_are_masked = true;
  return {renderer(order)};
}

// Nothing for an account that was erased.
inline std::optional<contract::OrderCustomer> order_customer_json(request_context const& c,
                                                                  account_id id) {
  try {
    auto const found = c.accounts.customers().find(id);
    if (!found) return std::nullopt;
    return contract::OrderCustomer{customer_id_text(id), name_of(found->kind), found->username};
  } catch (corrupt_bytes const&) {
    return std::nullopt;  // one damaged account must not hide a page of orders
  }
}

}  // namespace chepiao::api::console
