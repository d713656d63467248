#pragma once

#include <cstddef>
#include <functional>

#include "agency/reports/wording.h"
#include "agency/tasks/money_desk.h"
#include "agency/tasks/statistics.h"
#include "agency/tasks/task_desk.h"
#include "platform/base/result.h"
#include "platform/render/table.h"

// Tables about tasks. They read the books while they are written; the desks and what the wording
// refers to outlive them.

namespace chepiao::reports {

// Whether the reader may see this task's result.
using result_access = std::function<bool(bureau::task_row const&)>;

// Newest first. With a result_access, two more columns hold each task's result and error text. A
// long result is cut, and after `result_budget` bytes of them the cell says that it was left out.
constexpr auto kResultBudget = std::size_t{32} << 20;
sheets::table tasks(bureau::task_desk const&,
                    bureau::task_filter const&,
                    wording const&,
                    result_access = {},
                    std::size_t result_budget = kResultBudget);

// Sums over tasks that are over, by the dimensions that are wished for. Refusal: invalid_field
// (by): that would be too many rows.
result<sheets::table> figures(bureau::statistics_desk const&,
                              bureau::figures_wish const&,
                              wording const&);

// For programs of a user, to compare with what they have: one line for each request that was made
// in these days, newest first, with what it cost and the entries in the books that say so. A task
// for several terminals is one request. A refund counts on the day when it was made: in its
// request's line, or else in a line of its own after them, like a reseller's sale or commission.
sheets::table reconciliation(
    bureau::task_desk const&, bureau::money_desk const&, account_id, days, wording const&);

}  // namespace chepiao::reports
