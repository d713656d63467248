#pragma once

#include <string>
#include <string_view>

#include "platform/base/instant.h"
#include "sales/command/reply.h"

namespace chepiao::api::v1 {

// What a refund or a change would cost, as JSON: schema Quote of openapi/chepiao.json.
std::string quote_text(quote_view const&, std::string_view token, instant valid_until);

}  // namespace chepiao::api::v1
