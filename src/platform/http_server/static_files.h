#pragma once

#include <span>
#include <string_view>

#include "platform/http_server/server.h"
#include "platform/base/embedded_file.h"

namespace chepiao::http {

using asset = embedded_file;

// Answers GET and HEAD from a table sorted by path: the server's fallback. A path without a dot
// that a browser navigates to (it accepts HTML) and that is not under /api gets /index.html, so
// that the application's own addresses can be opened and reloaded; everything else that is not
// there is not_found. Names under /assets/ carry a hash of their content and may be cached for
// ever; the rest is revalidated by ETag. Pages come with a content security policy that lets them
// load from here only; an application that needs less than the shop names a stricter one.
handler static_files(std::span<asset const>, std::string_view strict_policy = {});

}  // namespace chepiao::http
