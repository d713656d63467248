#include "identity/accounts/last_sign_in.h"

#include <utility>

#include <gtest/gtest.h>

#include "identity/accounts/customer_directory.h"
#include "identity/accounts/personal_data.h"
#include "test/identity/accounts/people.h"
#include "test/support/test_postgres.h"

namespace chepiao {
namespace {

class last_sign_ins : public testing::Test {
 protected:
  last_sign_in last() { return world->customers().last_sign_in_of(wei).value(); }
  sql::connection database() const {
    return test::connect_to_store(world.folder() / "identity.db");
  }

  test::people world;
  account_id wei = world.sign_up("wei").value();
};

TEST_F(last_sign_ins, outlive_the_session_and_ignore_failures) {
  EXPECT_FALSE(world->customers().last_sign_in_of(wei));
  auto const at = world.time.now();
  ASSERT_TRUE(world.sign_out(world.sign_in("wei", "correct horse", "192.0.2.7").value().token));
  world.time.advance(seconds{60});
  ASSERT_FALSE(world.sign_in("wei", "wrong horse", "192.0.2.8"));
  world.open_again();
  EXPECT_EQ(last().at, at);
  EXPECT_EQ(last().address, "192.0.2.7");
}

TEST_F(last_sign_ins, lose_their_address_after_the_retention) {
  ASSERT_TRUE(world.sign_in("wei"));
  world.time.advance(kSignInAddressRetention);
  EXPECT_EQ(last().address, "");
  ASSERT_TRUE(world.sign_up("maria"));
  ASSERT_TRUE(world.sign_in("maria"));
  world.close();
  EXPECT_EQ(database().query_text("SELECT count(*) FROM last_sign_ins WHERE address != x''"), "1");
}

TEST_F(last_sign_ins, are_erased_with_the_account) {
  ASSERT_TRUE(world.sign_in("wei"));
  ASSERT_TRUE(test::people::answer_of<void>(
      [&](auto done) { world->personal().erase(wei, std::move(done)); }));
  EXPECT_FALSE(world->customers().last_sign_in_of(wei));
}

TEST_F(last_sign_ins, start_from_the_sessions_of_an_older_database) {
  ASSERT_TRUE(world.sign_in("wei"));
  world.time.advance(seconds{60});
  ASSERT_TRUE(world.sign_in("wei"));
  world.close();
  database().execute(
      "ALTER TABLE accounts DROP COLUMN email_set_by_staff; DROP TABLE earlier_permits;"
      "DROP INDEX accounts_by_guest_review; ALTER TABLE accounts DROP COLUMN guest_review_at;"
      "DROP TABLE traveller_words; DROP INDEX travellers_without_words;"
      "DROP INDEX travellers_corrected; ALTER TABLE travellers DROP COLUMN has_words;"
      "ALTER TABLE travellers DROP COLUMN corrects; ALTER TABLE travellers DROP COLUMN booking;"
      "ALTER TABLE installation DROP COLUMN was_set_up;"
      "ALTER TABLE travellers DROP COLUMN category;"
      "ALTER TABLE accounts DROP COLUMN is_password_common; DROP TABLE second_factor_roles;"
      "ALTER TABLE sessions DROP COLUMN signed_in_at; ALTER TABLE sessions DROP COLUMN by_provider;"
      "DROP TABLE imported_records; DROP TABLE sms_codes; ALTER TABLE phones DROP COLUMN "
      "verified_at;"
      "DROP TABLE last_sign_ins; DROP TABLE pending_travellers; DROP TABLE invitations; PRAGMA "
      "user_version = 5");
  world.open();
  EXPECT_EQ(last().at, world.time.now());
  EXPECT_EQ(last().address, "");
}

}  // namespace
}  // namespace chepiao
