#pragma once

#include <cstddef>

#include "platform/base/result.h"
#include "platform/http_server/server.h"
#include "sales/event/catalog_version.h"

namespace chepiao::api::admin {

// The version that a part of the path names. Refusal: unknown_version.
result<catalog_version> version_in(http::request const&, std::size_t capture = 0);

}  // namespace chepiao::api::admin
