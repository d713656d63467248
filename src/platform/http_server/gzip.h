#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "platform/http_server/server.h"

// The gzip content coding. Any thread.

namespace chepiao::http {

// True for "gzip" or "gzip;q=0.5" in Accept-Encoding, but not for "gzip;q=0".
bool accepts_gzip(request const&);

// Tuned for speed, since it runs while a request waits. Never compress a secret together with text
// from the request: the size of the response would give it away.
std::string gzip(std::string_view plain);

// The reverse. Requires the result of gzip() for a text of `plain_size` bytes.
std::string gunzip(std::string_view compressed, std::size_t plain_size);

}  // namespace chepiao::http
