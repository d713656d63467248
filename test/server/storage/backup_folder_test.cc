#include "server/storage/backup_folder.h"

#include <filesystem>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include "server/storage/partial_backup.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

class nightly_backups : public testing::Test {
 protected:
  std::set<std::string> names() {
    auto out = std::set<std::string>{};
    for (auto const& entry : std::filesystem::directory_iterator{place_.path()}) {
      out.insert(entry.path().filename().string());
    }
    return out;
  }
  void make(std::string const& name) { std::filesystem::create_directory(place_.path() / name); }

  test::temporary_folder place_;
  backup_folder backups_{place_.path(), [](auto const&) { return true; }};
};

TEST_F(nightly_backups, are_named_by_when_they_were_made) {
  EXPECT_EQ(backups_.place_for(*parse_rfc3339("2026-12-18T03:00:00+08:00")).filename(),
            "chepiao-2026-12-17T190000Z");
}

TEST_F(nightly_backups, get_earlier_names_after_a_wrong_clock) {
  make("chepiao-2026-12-16T190000Z");
  make("chepiao-2026-12-17T185959Z");
  make("chepiao-2027-01-16T190000Z");
  backups_.correct_dates(*parse_rfc3339("2026-12-17T19:00:00Z"));
  EXPECT_EQ(names(), (std::set<std::string>{"chepiao-2026-12-16T190000Z", "chepiao-2026-12-17T185958Z",
                                            "chepiao-2026-12-17T185959Z"}));
}

TEST_F(nightly_backups, touch_nothing_that_is_none) {
  for (auto const* name : {"chepiao-1.4", "chepiao-data", "chepiao-2026-12-17", "photos.partial"}) {
    make(name);
  }
  auto const before = names();
  backups_.remove_unfinished();
  EXPECT_TRUE(backups_.names().empty());
  EXPECT_EQ(names(), before);
}

TEST_F(nightly_backups, leave_nothing_of_one_that_was_interrupted) {
  make("chepiao-2026-12-17T190000Z.partial");
  make("chepiao-2026-12-16T190000Z");
  backups_.remove_unfinished();
  EXPECT_EQ(names(), std::set<std::string>{"chepiao-2026-12-16T190000Z"});
}

TEST_F(nightly_backups, leave_one_that_another_server_is_writing) {
  auto const target = place_.path() / "chepiao-2026-12-17T190000Z";
  auto const other = backup_claim{target};
  auto const partial = clear_partial_backup(target);
  backups_.remove_unfinished();
  EXPECT_TRUE(exists(partial));
  EXPECT_FALSE(backup_claim{target}.is_held());
}

}  // namespace
}  // namespace chepiao::app
