#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <boost/json/value.hpp>

#include "platform/base/language.h"
#include "server/endpoint/context.h"

// The values of an audit entry as people read them. A value can be anything that a caller sent.

namespace chepiao::api::console {

// A string, integer or boolean as one short line; otherwise empty.
std::string plain_fact(boost::json::value const&);

// In a format of openapi/audit-sentences.yaml. Nothing if it has no such text. May block.
std::optional<std::string> fact_text(request_context const&,
                                     boost::json::value const&,
                                     std::string_view format,
                                     language);

}  // namespace chepiao::api::console
