#pragma once

#include <cstddef>

namespace chepiao {

// The machine's memory in bytes, or the limit of the process's cgroup if that is less. Read once.
std::size_t memory_capacity();

}  // namespace chepiao
