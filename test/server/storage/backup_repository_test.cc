#include "server/storage/backup_repository.h"

#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "server/storage/storage_error.h"
#include "test/support/other_disk.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app::backup_repository_tests {
namespace {

using enum repository_state;

constexpr auto kName = "chepiao-2026-12-17T190000Z";

class backup_repositories : public testing::Test {
 protected:
  backup_repositories() { create_directory(data_); }

  // A backup is its own if it holds a folder named by the id.
  backup_repository open(std::filesystem::path const& folder, std::string const& id = "ours") {
    return {folder,
            {.id = id,
             .data_folder = data_,
             .data_files = files_,
             .is_own = [id](auto const& backup) { return exists(backup / id); }},
            {.kept = {.days = 1}, .day_of = [](instant) { return service_day{}; }}};
  }
  void mount(std::filesystem::path const& disk) { create_directory_symlink(disk, place_); }
  void unmount() { std::filesystem::remove(place_); }

  test::temporary_folder root_;
  test::folder_on_other_disk disk_;
  std::filesystem::path data_ = root_.path() / "data";
  std::filesystem::path place_ = root_.path() / "backups";
  system_io files_;
};

TEST_F(backup_repositories, are_not_created_again_once_claimed) {
  open(place_).claim();
  remove_all(place_);
  EXPECT_EQ(open(place_ / "").state(), missing);
  EXPECT_THROW(open(place_).claim(), storage_error);
  EXPECT_FALSE(exists(place_));
}

TEST_F(backup_repositories, take_turns_on_disks_that_were_accepted) {
  auto const second = test::folder_on_other_disk{};
  mount(disk_.path());
  open(place_).claim();
  unmount();
  mount(second.path());
  EXPECT_EQ(open(place_).state(), missing);
  open(place_).accept();
  open(place_).claim();
  EXPECT_EQ(open(place_, "theirs").state(), foreign);
  unmount();
  mount(disk_.path());
  EXPECT_EQ(open(place_).state(), ready);
}

TEST_F(backup_repositories, notice_a_mount_point_that_was_once_used_without_its_disk) {
  open(place_).claim();
  std::filesystem::rename(place_, root_.path() / "beneath");
  mount(disk_.path());
  open(place_).accept();
  open(place_).claim();
  unmount();
  std::filesystem::rename(root_.path() / "beneath", place_);
  EXPECT_EQ(open(place_).state(), missing);
  open(place_).accept();
  open(place_).claim();
  EXPECT_EQ(open(place_).state(), ready);
}

TEST_F(backup_repositories, of_an_earlier_release_belong_to_who_has_backups_there) {
  create_directories(place_ / kName / "ours");
  EXPECT_EQ(open(place_, "theirs").state(), foreign);
  EXPECT_EQ(open(place_).state(), ready);
}

TEST_F(backup_repositories, inside_the_data_are_made_anew_as_after_a_restore) {
  open(data_ / "backups").claim();
  remove_all(data_ / "backups");
  EXPECT_EQ(open(data_ / "backups").state(), ready);
}

TEST_F(backup_repositories, protect_the_data_only_with_a_backup_on_another_disk) {
  create_directories(place_ / kName / "ours");
  EXPECT_FALSE(open(place_).protects_data());
  EXPECT_FALSE(open(disk_.path()).protects_data());
  create_directories(disk_.path() / kName / "ours");
  EXPECT_TRUE(open(disk_.path()).protects_data());
}

}  // namespace
}  // namespace chepiao::app::backup_repository_tests
