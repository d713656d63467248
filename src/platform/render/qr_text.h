#pragma once

#include <cstddef>
#include <span>
#include <string>

namespace chepiao {

// A PNG with a QR code drawn in characters, for terminals: each line has two rows of it. Nothing
// for a picture that shows none.
std::string qr_text(std::span<std::byte const> png);

}  // namespace chepiao
