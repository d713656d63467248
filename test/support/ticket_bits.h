#pragma once

#include <cstdint>
#include <ostream>

#include "sales/event/ticket_mask.h"

namespace chepiao {

// Bit i is ticket i.
constexpr ticket_mask ticket_bits(std::uint64_t first_word) {
  auto out = ticket_mask{};
  out.words[0] = first_word;
  return out;
}

inline std::ostream& operator<<(std::ostream& out, ticket_mask const& mask) {
  return out << "tickets 0x" << (mask.empty() ? "0" : mask.text());
}

}  // namespace chepiao
