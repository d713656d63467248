#pragma once

#include "agency/directory/change.h"
#include "agency/directory/member.h"
#include "agency/directory/reach.h"
#include "agency/dispatch/ids.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

// Directory changes that the dispatcher must follow, since it enforces credit limits and terminal
// terms from its own journal. All block. After a crash between the two writes,
// agency_service::start() brings the dispatcher up to date.

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Gives the dispatcher the member's credit limit and low-balance threshold.
result<void> apply_member_limits(api::agency_cloud&, offices::member const&, account_id staff);

// Stores the member and applies their limits. If the dispatcher refuses, as it does for a credit
// limit below the member's debt, `previous` (null for a new member) is restored.
result<offices::change> save_member(api::agency_cloud&,
                                    offices::member const&,
                                    offices::member const* previous,
                                    offices::editor const&);

// Gives the dispatcher the stored terms of an existing terminal, and signals the terminal to reload
// its configuration.
result<void> apply_terminal_terms(api::agency_cloud&, terminal_id);

// Deletes a terminal that the editor administers, with its secret and screens. Refusal:
// terminal_has_tasks.
result<offices::change> delete_terminal(api::agency_cloud&, terminal_id, offices::editor const&);

}  // namespace chepiao::agency
