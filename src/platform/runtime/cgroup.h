#pragma once

#include <filesystem>
#include <optional>

// The limits of this process's cgroup, v1 or v2. Each is the lowest of the group and its ancestors,
// or nothing if there is none. /proc and /sys are looked for under `root`.

namespace chepiao {

std::optional<double> cgroup_cpu_quota(std::filesystem::path const& root);     // cores
std::optional<double> cgroup_memory_limit(std::filesystem::path const& root);  // bytes

}  // namespace chepiao
