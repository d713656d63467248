#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include "platform/journal/backup.h"
#include "server/storage/folder_role.h"
#include "test/server/api/shop.h"

namespace chepiao::test {
namespace {

TEST(backup_list, offers_no_backup_of_another_installation) {
  auto const own = std::string{"chepiao-2026-11-20T190000Z"};
  auto const foreign = std::string{"chepiao-2026-11-21T190000Z"};
  auto here = shop{};
  auto other = shop{};
  other.advance(seconds{1});  // on equal test clocks, both would have the same history
  other.restart();
  here.restart([&] { journal::backup(here.folder(), here.folder() / "backups" / own); });
  other.restart([&] { journal::backup(other.folder(), here.folder() / "backups" / foreign); });

  auto const admin = as(here.hire("boss"));
  auto client = here.connect();
  auto const listed = parsed(client.get("/api/v1/admin/backups", admin)).at("backups").as_array();
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(listed[0].at("name").as_string(), own);
  EXPECT_EQ(client.get("/api/v1/admin/backups/" + own + "/archive", admin).status, 200);
  EXPECT_EQ(client.get("/api/v1/admin/backups/" + foreign + "/archive", admin).status, 404);
}

TEST(backup_list, shows_whose_the_folder_is_until_it_is_accepted) {
  auto here = shop{};
  auto const admin = as(here.hire("boss"));
  auto client = here.connect();
  create_directory(here.folder() / "backups");
  app::write_marker(here.folder() / "backups", app::kBackupOwnerFile, "another");
  EXPECT_EQ(text_at(client.get("/api/v1/admin/backups", admin), "/folder_state"), "foreign");
  auto const accept = [&] { return client.post("/api/v1/admin/backups/accept-folder", "", admin); };
  EXPECT_EQ(text_at(accept(), "/folder_state"), "ready");
}

}  // namespace
}  // namespace chepiao::test
