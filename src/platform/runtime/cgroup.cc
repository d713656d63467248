#include "platform/runtime/cgroup.h"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <string>

namespace chepiao {
namespace {

// No limit is "max" in v2 and -1 in v1.
std::optional<double> cpu_quota_in(std::filesystem::path const& group) {
  auto quota = std::int64_t{0};
  auto period = std::int64_t{0};
  if (!(std::ifstream{group / "cpu.max"} >> quota >> period)) {
    std::ifstream{group / "cpu.cfs_quota_us"} >> quota;
    std::ifstream{group / "cpu.cfs_period_us"} >> period;
  }
  if (quota <= 0 || period <= 0) return std::nullopt;
  return static_cast<double>(quota) / static_cast<double>(period);
}

// No limit is "max" in v2, and in v1 a number beyond any machine's memory.
std::optional<double> memory_limit_in(std::filesystem::path const& group) {
  for (auto const* const name : {"memory.max", "memory.limit_in_bytes"}) {
    if (auto bytes = 0.0; std::ifstream{group / name} >> bytes) return bytes;
  }
  return std::nullopt;
}

std::optional<double> lowest_limit(std::filesystem::path const& root,
                                   std::string const& controller,
                                   auto limit_in) {
  auto lowest = std::optional<double>{};
  auto memberships = std::ifstream{root / "proc/self/cgroup"};
  auto number = std::string{};
  auto controllers = std::string{};
  auto path = std::string{};
  while (std::getline(memberships, number, ':') && std::getline(memberships, controllers, ':') &&
         std::getline(memberships, path)) {
    if (!controllers.empty() && !(',' + controllers + ',').contains(',' + controller + ','))
      continue;
    auto const mount = root / "sys/fs/cgroup" / (controllers.empty() ? "" : controller);
    // A container may see its own group at the top, whatever the path says.
    for (auto group = std::filesystem::path{path}.relative_path();; group = group.parent_path()) {
      if (auto const limit = limit_in(mount / group))
        lowest = std::min(*limit, lowest.value_or(*limit));
      if (group.empty()) break;
    }
  }
  return lowest;
}

}  // namespace

std::optional<double> cgroup_cpu_quota(std::filesystem::path const& root) {
  return lowest_limit(root, "cpu", cpu_quota_in);
}

std::optional<double> cgroup_memory_limit(std::filesystem::path const& root) {
  return lowest_limit(root, "memory", memory_limit_in);
}

}  // namespace chepiao
