#include "server/storage/same_disk.h"

#include <filesystem>
#include <fstream>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "test/support/other_disk.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

TEST(same_disk, follows_links_and_takes_a_new_path_for_its_parent) {
  auto const here = test::temporary_folder{};
  auto const beside = test::temporary_folder{};
  auto const elsewhere = test::folder_on_other_disk{};
  create_directory_symlink(elsewhere.path(), here.path() / "link");
  EXPECT_TRUE(is_on_same_disk(here.path(), beside.path() / "not" / "yet"));
  EXPECT_FALSE(is_on_same_disk(here.path(), here.path() / "link" / "not yet"));
}

TEST(same_disk, finds_the_disks_under_partitions_and_volumes) {
  auto const sysfs = test::temporary_folder{};
  auto const& root = sysfs.path();
  for (auto const* const each :
       {"sda/slaves", "sda/sda1", "sda/sda2", "sdb/slaves", "md0/slaves", "dm-0/slaves"}) {
    create_directories(root / each);
  }
  std::ofstream{root / "sda/sda1/partition"} << 1;
  std::ofstream{root / "sda/sda2/partition"} << 2;
  create_directory_symlink(root / "sda/sda2", root / "md0/slaves/sda2");
  create_directory_symlink(root / "sdb", root / "md0/slaves/sdb");
  create_directory_symlink(root / "md0", root / "dm-0/slaves/md0");
  EXPECT_EQ(disks_under(root / "sda/sda1"), std::set<std::string>{"sda"});
  EXPECT_EQ(disks_under(root / "dm-0"), (std::set<std::string>{"sda", "sdb"}));
  EXPECT_TRUE(disks_under(root / "none").empty());
}

}  // namespace
}  // namespace chepiao::app
