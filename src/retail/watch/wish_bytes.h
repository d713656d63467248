#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "retail/watch/watch_job.h"

namespace chepiao {

// A wish as it is kept: proto/watch.proto.
std::vector<std::byte> bytes_of(watch_wish const&);
// Throws corrupt_bytes.
watch_wish wish_of_bytes(std::span<std::byte const>);

// Likewise.
std::vector<std::byte> bytes_of(watch_progress const&);
watch_progress progress_of_bytes(std::span<std::byte const>);

}  // namespace chepiao
