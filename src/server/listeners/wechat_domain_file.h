#pragma once

#include <filesystem>
#include <optional>

#include "platform/http_server/server.h"

namespace chepiao::app {

// The pages, and at the root the file with which WeChat verifies who owns the domain. Throws if the
// file cannot be read or is not named MP_verify_*.txt, so that no key is published by mistake.
http::handler with_wechat_domain_file(http::handler pages,
                                      std::optional<std::filesystem::path> const& file);

}  // namespace chepiao::app
