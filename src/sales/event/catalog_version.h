#pragma once

#include <cstdint>

namespace chepiao {

// The number of a catalog version, rising from 1 in order of activation. 0: none.
enum class catalog_version : std::uint32_t {};

// What an activation does about tickets whose train, stop or seat the new version lacks.
enum class conflict_policy : std::uint8_t {
  refuse,  // the version is not activated
  move,    // to another train that has room, else as `refund`
  refund,  // in full
};

}  // namespace chepiao
