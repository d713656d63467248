#pragma once

#include <string>

#include "agency/reports/wording.h"
#include "agency/tasks/money_desk.h"
#include "platform/base/money.h"
#include "platform/render/table.h"

// Tables about users' prepaid money. They read the books while they are written; the desk and what
// the wording refers to outlive them.

namespace chepiao::reports {

// All that changed a user's money, oldest first, with the balance after each; it begins with the
// balance before. What is only held for a task is still the user's.
sheets::table statement(bureau::money_desk const&, account_id, days, wording const&);

// Recharges, deductions, refunds and corrections, newest first.
sheets::table funds_changes(bureau::money_desk const&, bureau::funds_filter const&, wording const&);

// The table with the currency of its amounts: after its period, and for programs in a last column.
sheets::table with_currency(sheets::table, currency, std::string column_name, wording const&);

}  // namespace chepiao::reports
