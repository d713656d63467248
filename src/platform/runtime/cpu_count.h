#pragma once

#include <cstddef>

// How many threads of this process can run at once.

namespace chepiao {

// The cores that the process may use, or its cgroup's CPU quota if that is less. Read once.
double cpu_capacity();
// The same, rounded up.
std::size_t cpu_count();

}  // namespace chepiao
