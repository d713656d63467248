#pragma once

#include <array>
#include <string_view>

#include "agency/tasks/money_desk.h"
#include "agency/tasks/statistics.h"
#include "agency/tasks/task_row.h"
#include "contract/schemas/AgencyFundsQuery.h"
#include "contract/schemas/AgencyStatisticsQuery.h"
#include "contract/schemas/AgencyTaskQuery.h"
#include "server/agency/access.h"

// The filters that a list and its export share. Refusals: unknown_account, then invalid_field.

namespace chepiao::api::agencies {

// In the order of the enum.
inline constexpr auto kFundsReasons = std::to_array<std::string_view>(
    {"recharge", "deduction", "refund", "correction", "fare_refund", "sale", "commission"});

result<bureau::task_filter> task_filter_of(request_context const&,
                                           offices::reach const&,
                                           result<contract::AgencyTaskQuery> const&);
result<bureau::funds_filter> funds_filter_of(request_context const&,
                                             offices::reach const&,
                                             result<contract::AgencyFundsQuery> const&);
result<bureau::figures_wish> statistics_filter_of(request_context const&,
                                                  offices::reach const&,
                                                  result<contract::AgencyStatisticsQuery> const&);

}  // namespace chepiao::api::agencies
