#include "platform/runtime/cgroup.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include <gtest/gtest.h>

#include "test/support/temporary_folder.h"

namespace chepiao::test::cgroup_tests {
namespace {

auto limit_with(auto read_limit,
                std::string const& memberships,
                std::map<std::string, std::string> const& files) {
  auto const root = temporary_folder{};
  auto const write = [](std::filesystem::path const& path, std::string const& text) {
    create_directories(path.parent_path());
    std::ofstream{path} << text << '\n';
  };
  write(root.path() / "proc/self/cgroup", memberships);
  for (auto const& [name, text] : files) write(root.path() / "sys/fs/cgroup" / name, text);
  return read_limit(root.path());
}

TEST(cgroup_quota, is_the_lowest_of_a_v2_group_and_its_ancestors) {
  EXPECT_EQ(limit_with(cgroup_cpu_quota, "0::/a/b/c",
                       {{"a/cpu.max", "250000 100000"},
                        {"a/b/cpu.max", "800000 100000"},
                        {"a/b/c/cpu.max", "max 100000"}}),
            2.5);
}

TEST(cgroup_quota, is_at_the_top_in_a_v1_container) {
  EXPECT_EQ(limit_with(cgroup_cpu_quota, "3:cpuset:/\n2:cpu,cpuacct:/docker/1f\n0::/",
                       {{"cpu/cpu.cfs_quota_us", "3000"}, {"cpu/cpu.cfs_period_us", "20000"}}),
            0.15);
}

TEST(cgroup_quota, may_be_absent) {
  EXPECT_FALSE(limit_with(cgroup_cpu_quota, "1:cpu:/",
                          {{"cpu/cpu.cfs_quota_us", "-1"}, {"cpu/cpu.cfs_period_us", "100000"}}));
  EXPECT_FALSE(limit_with(cgroup_cpu_quota, "0::/", {}));
}

TEST(cgroup_memory, is_read_from_both_versions) {
  EXPECT_EQ(limit_with(cgroup_memory_limit, "0::/a/b",
                       {{"a/memory.max", "8000000000"}, {"a/b/memory.max", "max"}}),
            8e9);
  EXPECT_EQ(limit_with(cgroup_memory_limit, "4:memory:/a\n2:cpu:/b",
                       {{"memory/memory.limit_in_bytes", "9223372036854771712"},
                        {"memory/a/memory.limit_in_bytes", "500000000"},
                        {"memory/b/memory.limit_in_bytes", "1"}}),
            5e8);
  EXPECT_FALSE(limit_with(cgroup_memory_limit, "0::/", {{"memory.max", "max"}}));
}

}  // namespace
}  // namespace chepiao::test::cgroup_tests
