#pragma once

#include <string>
#include <string_view>

namespace chepiao {

// A QR code (error correction M) as an SVG document of `side` pixels, black on white, with the
// quiet zone. Requires 1 to 2,000 bytes of text.
std::string qr_svg(std::string_view text, int side);

// The same as a grey PNG, `dots` pixels a module: for programs that read pictures only.
std::string qr_png(std::string_view text, int dots);

}  // namespace chepiao
