#pragma once

#include "agency/directory/member.h"
#include "contract/schemas/AgencyMembership.h"
#include "server/endpoint/context.h"

namespace chepiao::api::agencies {

// A member as the API shows it. Of another user's roles, only those within the caller's reach.
contract::AgencyMembership member_json(request_context const&, offices::member const&);
// A copy of the member as stored now. Refusal: unknown_account.
result<offices::member> stored_member(request_context const&, account_id);
// The same for the member that the path names, who must be within the caller's reach.
result<offices::member> member_in_path(request_context const&);

}  // namespace chepiao::api::agencies
