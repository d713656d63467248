#include "agency/directory/member_rows.h"

#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"
#include "test/support/test_postgres.h"

namespace chepiao::offices {
namespace {

TEST(member_flags, are_stored_and_unset_by_default) {
  auto all = test::agencies{};
  auto added = member{.account = account_id{77},
                      .username = "wang",
                      .where = test::at("/acme"),
                      .since = all.time.now(),
                      .is_granted = true,
                      .is_managed = true,
                      .locks_account = true};
  EXPECT_EQ(test::why_not(all->members.add(added, test::bo())), "not_allowed scope");
  ASSERT_TRUE(all->members.add(added, test::anna()));
  all.close();
  // Members from before the table have no row in it.
  chepiao::test::connect_to_store(all.folder() / "agency.db")
      .execute("DELETE FROM member_flags WHERE account != 77");
  all.open();
  EXPECT_EQ(*all->now()->members->find(added.account), added);
  EXPECT_FALSE(all->now()->members->find(test::kLi)->is_granted);
  EXPECT_FALSE(all->now()->members->find(test::kLi)->is_managed);
}

TEST(former_members, cannot_take_their_history_to_another_part) {
  auto all = test::agencies{};
  ASSERT_TRUE(all->members.forget(test::kLi, true));
  all.open_again();
  EXPECT_EQ(all->now()->members->former.at(test::kLi), test::at("/acme/beijing"));
  ASSERT_TRUE(all->members.join(test::kLi, "li-ming", test::at("/bolt")));
  all.open_again();
  EXPECT_EQ(all->now()->where_is(test::kLi), test::at("/acme/beijing"));
  EXPECT_TRUE(all->now()->members->former.empty());
}

}  // namespace
}  // namespace chepiao::offices
