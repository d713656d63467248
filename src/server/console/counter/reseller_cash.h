#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "back_office/counter/cash_movements.h"
#include "server/endpoint/context.h"

// The money between a reseller and its passengers. It passes through no drawer of the operator's:
// a refund is credited to the reseller's funds, and owed to the passenger until it is handed over.
// Every function blocks.

namespace chepiao::api::console {

bool is_reseller_calling(request_context const&);

struct reseller_cash {
  std::string name;
  std::vector<order_id> orders{};  // those that were paid there
  // Payments and hand-overs. Their tender has the reseller's name.
  std::vector<cash_movement> movements{};
  minor_units owed{};
};

// Of the booking of this order. Nothing unless a reseller sold it.
std::optional<reseller_cash> reseller_cash_of(request_context const&, order_view const&);

// What the booking of this order has charged and credited to billing accounts. The tender of each
// has its account's name.
std::vector<cash_movement> billed_movements_of(request_context const&, order_view const&);

// Records that the caller hands over all that the booking is owed, and returns it. A repeat of the
// `request` gets the same and pays nothing more. Refusals: storage_full, overloaded.
result<std::vector<cash_movement>> hand_over_refunds(request_context const&,
                                                     order_view const&,
                                                     std::uint64_t request);

// After a voucher was taken: keeps a sale that needs no payment in the caller's list of sales.
result<void> note_sale_by_voucher(request_context const&, order_view const&);

}  // namespace chepiao::api::console
