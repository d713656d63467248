#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "agency/dispatch/event.h"

namespace chepiao::agency {

// Records as rows of the journal hold them, by proto/agency.proto.
std::vector<std::byte> encode(std::span<record const>);
// Throws corrupt_bytes.
std::vector<record> decode(std::span<std::byte const>);

}  // namespace chepiao::agency
