#pragma once

#include <boost/json/object.hpp>

#include "agency/directory/member.h"
#include "server/agency/native.h"

namespace chepiao::api::cloud {

// A member as the API shows it. Of another user's roles, only those within the caller's reach.
boost::json::object member_json(asking const&, offices::member const&);

// The same for the member as stored now. Refusal: unknown_account, if it was removed meanwhile.
result<boost::json::object> stored_member_json(asking const&, account_id);

}  // namespace chepiao::api::cloud
