#pragma once

#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace chepiao {

// An email address in the form that is stored and mailed to: trimmed, in ASCII, with an
// international domain name as Punycode. Refuses, naming `email` and the reason, an address that
// cannot exist or that the outbox cannot send to.
result<std::string> normal_email(std::string_view typed);

}  // namespace chepiao
