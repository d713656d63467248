#pragma once

#include <string_view>

#include "identity/accounts/access_book.h"

// The standard role of resellers. It has operations of the counter, and server/resellers limits
// each of them to the holder's own sales.

namespace chepiao {

// No operator's role can have this name.
inline constexpr auto kResellerRole = std::string_view{"agency_reseller"};

role const& reseller_role();
bool is_reseller(access_book const&, account_id, instant now);

}  // namespace chepiao
