#pragma once

#include <optional>
#include <string_view>

#include "platform/base/ids.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// The account behind the credentials of a host connection: "TOKEN", "API_KEY SECRET" or
// "TERMINAL_ID SECRET". Nothing when they are not valid now, or not from this peer address.
std::optional<account_id> authenticate_host_user(api::agency_cloud&,
                                                 std::string_view credentials,
                                                 std::string_view peer);

}  // namespace chepiao::agency
