#pragma once

#include <span>
#include <string>

#include "back_office/counter/cash_movements.h"
#include "server/console/counter/counter_routes.h"

// JSON values of the cash responses.

namespace chepiao::api::counter {

std::string money_json(minor_units, currency const&);
// With the operator's offset.
std::string time_json(dependencies const&, instant);
// Schema CashHandler. Reads the accounts' database.
std::string staff_json(dependencies const&, account_id);
// A list of schema CashMovement.
std::string movements_json(dependencies const&,
                           std::span<cash_movement const>,
                           bool shows_amounts = true);

}  // namespace chepiao::api::counter
