#include <gtest/gtest.h>

#include "identity/accounts/identity_db.h"
#include "platform/crypto/hash.h"
#include "platform/db/sql.h"
#include "platform/text/hex.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

// As version 2 made it, with a session.
constexpr auto kVersion2 = R"sql(
CREATE TABLE accounts (
  id          INTEGER PRIMARY KEY,
  username    TEXT    NOT NULL UNIQUE,
  email       BLOB    NOT NULL,
  salt        BLOB    NOT NULL,
  hash        BLOB    NOT NULL,
  memory_kib  INTEGER NOT NULL,
  passes      INTEGER NOT NULL,
  created_at  INTEGER NOT NULL
) STRICT;
CREATE TABLE sessions (
  token       BLOB    NOT NULL PRIMARY KEY,
  account     INTEGER NOT NULL,
  expires_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE INDEX sessions_by_expiry ON sessions (expires_at);
CREATE INDEX sessions_of_account ON sessions (account, expires_at);
CREATE TABLE travellers (
  passenger   INTEGER PRIMARY KEY,
  account     INTEGER NOT NULL,
  document    INTEGER NOT NULL,
  type        INTEGER NOT NULL,
  name        BLOB    NOT NULL,
  number      BLOB    NOT NULL,
  created_at  INTEGER NOT NULL
) STRICT;
CREATE INDEX travellers_of_account ON travellers (account);
CREATE TABLE installation (
  one         INTEGER PRIMARY KEY CHECK (one = 1),
  keys        TEXT    NOT NULL
) STRICT;
CREATE TABLE staff (account INTEGER PRIMARY KEY) STRICT;
INSERT INTO staff VALUES (7);
INSERT INTO sessions VALUES
  (x'0100000000000000000000000000000000000000000000000000000000000000', 7, 43200001),
  (x'0200000000000000000000000000000000000000000000000000000000000000', 8, 43200002);
PRAGMA user_version = 2;
)sql";

std::string shape_of(std::filesystem::path const& file) {
  return sql::connection{file}.query_text(
      "SELECT group_concat(sql, ';') FROM (SELECT sql FROM sqlite_schema ORDER BY name)");
}

TEST(identity_db, of_version_2_goes_on_with_its_sessions_and_staff) {
  auto const folder = test::temporary_folder{};
  auto const old = folder.path() / "identity.db";
  {
    auto db = sql::connection{old};
    db.execute(kVersion2);
    db.execute("INSERT INTO installation VALUES (1, '" + to_hex(digest256{}) + "')");
  }
  auto db = open_identity_writer(old, {});
  auto const first = db->tokens.find(digest256{std::byte{1}});
  auto const second = db->tokens.find(digest256{std::byte{2}});
  ASSERT_TRUE(first && second);
  EXPECT_EQ(first->account, account_id{7});
  EXPECT_EQ(first->expires_at, instant{milliseconds{43'200'001}});
  EXPECT_NE(first->session, second->session);
  auto const session = db->sessions.find(first->session);
  ASSERT_TRUE(session);
  EXPECT_EQ(session->account, account_id{7});
  EXPECT_EQ(session->opened_at, instant{milliseconds{1}});
  EXPECT_FALSE(session->refresh);
  // Whoever was staff could do everything.
  auto const book = db->access.load();
  EXPECT_TRUE(book.may(account_id{7}, permission_of("putRole"), {}, {}));
  EXPECT_FALSE(book.may_somewhere(account_id{8}, permission_of("getRun"), {}));

  auto const fresh = folder.path() / "new.db";
  open_identity_writer(fresh, {});
  EXPECT_EQ(shape_of(old), shape_of(fresh));
}

}  // namespace
}  // namespace chepiao
