#include "platform/runtime/memory_capacity.h"

#include <algorithm>

#include <unistd.h>

#include "platform/runtime/cgroup.h"

namespace chepiao {

std::size_t memory_capacity() {
  static auto const usable = [] {
    auto const installed = static_cast<double>(::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE));
    return std::min(installed, cgroup_memory_limit("/").value_or(installed));
  }();
  return static_cast<std::size_t>(usable);
}

}  // namespace chepiao
