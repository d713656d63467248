#pragma once

#include <cstdint>

namespace chepiao {

// The paper of a counter's printer: A4 sheets, or an 80 mm roll that is cut after each page.
enum class paper_size : std::uint8_t { a4, roll };

}  // namespace chepiao
