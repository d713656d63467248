#include "platform/runtime/cpu_count.h"

#include <algorithm>
#include <cmath>
#include <thread>

#include <sched.h>

#include "platform/runtime/cgroup.h"

namespace chepiao {

double cpu_capacity() {
  static auto const usable = [] {
    auto allowed = cpu_set_t{};
    auto const cores = ::sched_getaffinity(0, sizeof allowed, &allowed) == 0
                           ? static_cast<double>(CPU_COUNT(&allowed))
                           : std::max<double>(std::thread::hardware_concurrency(), 1);
    return std::min(cores, cgroup_cpu_quota("/").value_or(cores));
  }();
  return usable;
}

std::size_t cpu_count() {
  return static_cast<std::size_t>(std::ceil(cpu_capacity()));
}

}  // namespace chepiao
