#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "platform/base/bytes.h"
#include "proto/event.pb.h"

// What encoding and decoding agree on beyond proto/event.proto. Private to this room.

namespace chepiao {

namespace wire = events::v1;

constexpr auto kFormatVersion = std::byte{1};

// Enumerators are numbered from 0 here and from 1 on the wire, where 0 means that the field is
// missing.
template <typename Domain>
constexpr std::uint32_t to_wire(Domain value) {
  return std::uint32_t{std::to_underlying(value)} + 1;
}

// Throws corrupt_bytes for a missing value and one from the future.
template <typename Domain>
Domain from_wire(std::uint32_t value, Domain last) {
  if (value == 0 || value > to_wire(last)) {
    throw corrupt_bytes{"event: an enumerator that this release does not know"};
  }
  return static_cast<Domain>(value - 1);
}

// Those that came later are numbered alike: missing is the first, as it always was.
template <typename Domain>
Domain from_wire_or_first(std::uint32_t value, Domain last) {
  if (value > std::to_underlying(last)) {
    throw corrupt_bytes{"event: an enumerator that this release does not know"};
  }
  return static_cast<Domain>(value);
}

}  // namespace chepiao
