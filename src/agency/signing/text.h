#pragma once

#include "platform/text/base64url.h"
#include "platform/text/byte_view.h"

// Former names, until their last caller has moved.
namespace chepiao::signing {
using chepiao::bytes_of;
using chepiao::to_base64;
}  // namespace chepiao::signing
