#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "platform/crypto/keyed_hash.h"
#include "server/endpoint/context.h"

// Who may pay with test money while the shop is in test mode.

namespace chepiao::api {

inline constexpr auto kPreviewLifetime = std::chrono::days{7};

// The secret of a preview link. Nothing is stored of it.
std::string preview_token(keyed_hash const&, instant expires_at);

// Staff, the holder of a preview token, or a caller on this machine that no proxy has forwarded.
bool is_tester(request_context const&, std::string_view preview);

}  // namespace chepiao::api
