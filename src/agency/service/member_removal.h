#pragma once

#include "agency/directory/member.h"
#include "agency/directory/reach.h"
#include "platform/base/result.h"

// Checks and steps that come before a member is erased. All block.

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Refusals: member_has_tasks, reseller_has_sales, member_has_funds, and as check_within_reach.
result<void> check_removal(api::agency_cloud&, offices::member const&, offices::editor const&);

// Stops new tasks, and revokes the roles of an account that will be erased. The member stays
// disabled if a task or a payment arrived since check_removal. Refusals: as check_removal.
result<void> prepare_removal(api::agency_cloud&, offices::member const&, offices::editor const&);

// Whether the user has tasks or ledger entries, which outlive the membership.
bool has_member_history(api::agency_cloud&, account_id);

}  // namespace chepiao::agency
