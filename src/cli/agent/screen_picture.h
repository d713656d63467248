#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace chepiao::agent {

// A screen as people at a terminal see it: SVG, green on black, at most so many bytes. Lines that
// do not fit are left out at the end.
std::string picture_of(std::string_view screen, std::size_t bytes_max);

}  // namespace chepiao::agent
