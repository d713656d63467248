#include "server/storage/reencrypt_stores.h"

#include <filesystem>
#include <optional>
#include <string>

#include <gtest/gtest.h>

#include "identity/accounts/key_keeper.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/open_database.h"
#include "platform/text/byte_view.h"
#include "test/identity/accounts/people.h"
#include "test/support/seeded_rng.h"
#include "test/support/test_postgres.h"

namespace chepiao::app {
namespace {

// The columns that re-encryption reads.
constexpr auto kBureauTables = R"sql(
CREATE TABLE papers (task INTEGER, kind INTEGER, lease INTEGER, start INTEGER, sealed BLOB);
CREATE TABLE schedules (id INTEGER PRIMARY KEY, user INTEGER, sealed BLOB);
CREATE TABLE announcements (id INTEGER PRIMARY KEY, title BLOB, text BLOB);
)sql";

class store_reencryption : public testing::TestWithParam<sql::dialect> {};

INSTANTIATE_TEST_SUITE_P(sqlite, store_reencryption, testing::Values(sql::dialect::sqlite));
INSTANTIATE_TEST_SUITE_P(postgres, store_reencryption, testing::Values(sql::dialect::postgres));

TEST_P(store_reencryption, gives_every_value_the_newest_key_and_leaves_a_damaged_one) {
  constexpr auto kPapers = 510;  // more than one batch
  auto const folder = test::temporary_folder{};
  auto installation = std::optional<test::temporary_installation>{};
  auto mounted = std::optional<postgres::mount>{};
  if (GetParam() == sql::dialect::postgres) {
    if (test::postgres_url().empty()) {
      GTEST_SKIP() << "needs PostgreSQL; it runs in the suite postgres/server/storage";
    }
    mounted.emplace(folder.path(), test::kMountedStores,
                    postgres::mount_options{.where = installation.emplace().where(), .epoch = 1});
  }
  auto accounts = test::people{};
  auto random = test::seeded_rng{1};
  auto const original = hmac_sha256(accounts->agency_key(), bytes_of("papers"));
  auto const before = cipher{original, random};
  auto const paper_cell = [](int start) { return fmt::format("papers.1.2.{}", start); };

  std::filesystem::create_directory(folder.path() / "agency");
  auto db = open_database(folder.path() / "agency/bureau.db", durability::every_commit,
                          {{1, kBureauTables}});
  auto work = transaction{db};
  for (auto i = 0; i < kPapers; ++i) {
    auto const task = static_cast<std::uint64_t>(i / 3);
    run_once(db, "INSERT INTO papers VALUES (?, 1, 2, ?, ?)", task, i,
             before.seal("paper", {paper_cell(i), task}));
  }
  run_once(db, "INSERT INTO schedules VALUES (1, 7, ?), (2, 7, x'00')",
           before.seal("order", {"schedules.order", 7}));
  run_once(db, "INSERT INTO announcements VALUES (4, ?, x'')",
           before.seal("title", {"announcements.title", 4}));
  work.commit();

  accounts->keys().exchange();
  accounts.open_again();
  reencrypt_stores(folder.path(), *accounts.operator->(), random);

  auto const newest =
      cipher{rotated_keys(original, accounts->keys().rotations_at_start()).front(), random};
  auto const opened = [&](std::string const& query, cell place) {
    auto row = db.prepare(query);
    row.step();
    return newest.open(row.blob(0), place);
  };
  for (auto i = 0; i < kPapers; ++i) {
    ASSERT_EQ(opened(fmt::format("SELECT sealed FROM papers WHERE start = {}", i),
                     {paper_cell(i), static_cast<std::uint64_t>(i / 3)}),
              "paper");
  }
  EXPECT_EQ(opened("SELECT sealed FROM schedules WHERE id = 1", {"schedules.order", 7}), "order");
  EXPECT_EQ(opened("SELECT title FROM announcements", {"announcements.title", 4}), "title");
  EXPECT_EQ(db.query_text("SELECT id FROM schedules WHERE sealed = x'00'"), "2");
}

}  // namespace
}  // namespace chepiao::app
