#pragma once

#include <filesystem>

#include "platform/base/io.h"
#include "platform/base/rng.h"
#include "platform/crypto/p256.h"

namespace chepiao::channels {

// Whom browsers know us by. FOLDER/web_push.key is made when it is missing: the hidden half, and on
// the second line the one to subscribe with. Throws std::system_error, std::invalid_argument.
p256_pair web_push_sender(std::filesystem::path const& folder, io&, rng&);

}  // namespace chepiao::channels
