#pragma once

#include <optional>
#include <string_view>

#include <boost/json/value.hpp>

#include "agency/dispatch/command.h"
#include "agency/dispatch/ids.h"
#include "platform/base/money.h"

namespace chepiao::agency {

// An amount from a terminal's result, written as a decimal string or as a JSON number.
// Nothing if the member is missing, negative or anything else.
std::optional<fine_units> reported_amount(boost::json::value const& result, std::string_view name);

// Whether the result's `currency` is the ISO code of another currency. Its amounts are then no
// agency money.
bool names_other_currency(boost::json::value const& result, currency ledger);

// Takes `tickets` (a count or a list) and `fare` from a report or its result, as far as it has
// them.
void read_reported_tickets(boost::json::value const& from, report_task& into);

}  // namespace chepiao::agency
