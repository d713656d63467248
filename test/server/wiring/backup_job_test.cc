#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "platform/journal/backup.h"
#include "server/storage/backup_folder.h"
#include "server/storage/partial_backup.h"
#include "server/storage/store_check.h"
#include "server/storage/store_copy.h"
#include "server/storage/store_registry.h"
#include "server/wiring/server.h"
#include "test/server/small_server.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app::backup_job_tests {
namespace {

// Servers that run one after another with the same folder of backups, and keep two days.
class shared_backups : public testing::Test {
 protected:
  shared_backups() {
    world_.add({.number = "G1", .stops = {"A", "B"}, .classes = {{"second", 10}}});
    world_.finish();
  }

  void start(std::string const& name) {
    server_.reset();
    time_.advance(seconds{10});
    create_directories(folder_.path() / name);
    auto config = test::small_server_config(folder_.path() / name, world_, {});
    config.arguments.backups = backups_;
    config.arguments.backups_kept = 2;
    config.arguments.backup_months = months_kept_;
    prepare_stores(config.folder, require_stores(config.folder));
    server_ =
        std::make_unique<server>(config, server_overrides{.time = &time_, .with_timers = false});
    record_stores(config.folder);
    for (auto const& each : server_->jobs.board().list()) {
      EXPECT_TRUE(server_->jobs.board().pause(each.name));
    }
  }

  void start_restored(std::filesystem::path const& source) {
    journal::backup(source, folder_.path() / "restored");
    copy_closed_stores(source, folder_.path() / "restored");
    start("restored");
  }

  job_history run_job() {
    auto& board = server_->jobs.board();
    time_.advance(seconds{1});
    EXPECT_TRUE(board.ask_for("backup"));
    EXPECT_TRUE(board.run_next());
    return board.view_of("backup").value().history;
  }

  std::filesystem::path back_up() {
    auto const history = run_job();
    EXPECT_EQ(history.outcome, job_outcome::done) << history.said;
    return backups_ / history.said;
  }

  std::string failure_code() {
    auto const history = run_job();
    EXPECT_EQ(history.outcome, job_outcome::failed);
    return history.said.substr(0, history.said.find(':'));
  }

  std::filesystem::path back_up_next_day() {
    time_.advance(std::chrono::days{1});
    return back_up();
  }

  test::temporary_folder folder_;
  std::filesystem::path backups_ = folder_.path() / "备份 #1?%41";
  int months_kept_ = 0;
  test::manual_clock time_;
  test::small_world world_;
  std::unique_ptr<server> server_;
};

TEST_F(shared_backups, of_a_lost_installation_outlive_an_empty_one) {
  start("data");
  auto const real = back_up();
  server_.reset();
  remove_all(folder_.path() / "data");
  start("data");
  EXPECT_EQ(failure_code(), "backup_folder_foreign");
  server_->open_backups().accept();
  auto const own = back_up();
  back_up_next_day();
  back_up_next_day();
  EXPECT_TRUE(exists(real / "journal.db"));
  EXPECT_FALSE(exists(own));
}

TEST_F(shared_backups, of_another_installation_use_up_no_day) {
  start("one");
  auto const first = back_up();
  start("other");
  server_->open_backups().accept();
  back_up_next_day();
  start("one");
  EXPECT_EQ(failure_code(), "backup_folder_foreign");
  server_->open_backups().accept();
  back_up_next_day();
  EXPECT_TRUE(exists(first));
}

TEST_F(shared_backups, by_hand_are_few_and_replace_no_scheduled_one) {
  start("data");
  auto const scheduled = back_up();
  auto const oldest_by_hand = back_up();
  for (auto i = 0; i < kExtraBackupsKept; ++i) {
    back_up();
  }
  EXPECT_TRUE(exists(scheduled));
  EXPECT_FALSE(exists(oldest_by_hand));
  EXPECT_EQ(server_->open_backups().list(time_.now()).size(), 1U + kExtraBackupsKept);
}

TEST_F(shared_backups, count_their_days_from_the_scheduled_time) {
  start("data");
  time_.advance(server_->jobs.board().view_of("backup").value().next + std::chrono::days{1} -
                time_.now() - seconds{2});
  back_up();  // by hand, a second before 03:00
  back_up();
  EXPECT_EQ(server_->open_backups().list(time_.now()).at(0).verdict.generation,
            backup_generation::daily);
}

TEST_F(shared_backups, keep_the_first_of_the_month) {
  months_kept_ = 2;
  start("data");
  auto const first = back_up();
  auto const second = back_up_next_day();
  back_up_next_day();
  back_up_next_day();
  EXPECT_TRUE(exists(first));
  EXPECT_FALSE(exists(second));
}

TEST_F(shared_backups, fail_while_their_disk_is_not_mounted) {
  start("data");
  back_up();
  std::filesystem::rename(backups_, folder_.path() / "unplugged");
  create_directory(backups_);
  start("data");
  EXPECT_EQ(failure_code(), "backup_disk_missing");
  EXPECT_TRUE(std::filesystem::is_empty(backups_));
  std::filesystem::rename(folder_.path() / "unplugged", backups_);
  back_up();
}

TEST_F(shared_backups, rotate_after_a_restore_unless_it_lacks_their_history) {
  start("data");
  auto const source = back_up();
  start("data");
  auto const later = back_up();
  start_restored(source);
  back_up();
  EXPECT_TRUE(exists(source)) << "the original may still be running";
  back_up_next_day();
  back_up_next_day();
  EXPECT_FALSE(exists(source));
  EXPECT_TRUE(exists(later));
}

TEST_F(shared_backups, are_recognised_in_the_form_of_the_first_release) {
  start("data");
  auto const old = back_up();
  std::filesystem::remove(old / "stores.json");
  resize_file(old / "journal.mark", 0);
  sql::connection{old / "journal.db"}.execute(
      "DROP VIEW journal; ALTER TABLE journal_rows RENAME TO journal");
  EXPECT_TRUE(server_->is_own_backup(old));
}

TEST_F(shared_backups, stay_if_they_cannot_be_read) {
  start("data");
  auto const damaged = back_up();
  resize_file(damaged / "agency" / "journal.db", 10);
  back_up();
  EXPECT_TRUE(exists(damaged));
}

TEST_F(shared_backups, of_the_same_second_get_different_names) {
  start("data");
  create_directory(backups_);
  auto const taken = backup_folder{backups_, {}}.place_for(time_.now() + seconds{1});
  auto const other = backup_claim{taken};
  EXPECT_NE(back_up(), taken);
}

}  // namespace
}  // namespace chepiao::app::backup_job_tests
