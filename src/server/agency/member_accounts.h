#pragma once

#include "agency/directory/member.h"
#include "platform/base/result.h"
#include "server/agency/native.h"

// Handlers with which administrators create, view, approve and disable agency users, and reset
// their passwords.

namespace chepiao::api::cloud {

result<told> add_member(asking const&);
result<told> get_member(asking const&);
result<told> approve_member(asking const&);
result<told> set_member_status(asking const&);
result<told> reset_member_password(asking const&);

// A copy of the member that the path names. Refusal: unknown_account, also beyond the reach.
result<offices::member> member_in_path(asking const&);

}  // namespace chepiao::api::cloud
