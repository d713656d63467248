#pragma once

#include <string_view>

#include "notify/outbox/letter.h"

namespace chepiao::api::console {

// Stable: it is in the API.
std::string_view email_kind_name(outbound::letter_kind);

}  // namespace chepiao::api::console
