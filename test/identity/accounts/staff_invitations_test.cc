#include "identity/accounts/staff_invitations.h"

#include <cstdint>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "identity/accounts/access_control.h"
#include "identity/accounts/account_desk.h"
#include "identity/accounts/first_administrator.h"
#include "identity/accounts/personal_data.h"
#include "platform/base/await_result.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao::test::staff_invitation_tests {
namespace {

class invitation_store : public testing::Test {
 protected:
  issued_invitation invite(std::string const& role, bool is_emailed) {
    return all
        .invite(
            {.email = "carl@example.org", .role = role, .inviter = boss, .is_emailed = is_emailed})
        .value();
  }
  account_id create_boss() {
    auto const token = people.first_run().issue_token().value();
    auto const create = [&](auto done) {
      people.first_run().create(token, {"boss", "correct horse", "boss@example.org"},
                                std::move(done));
    };
    return await_result<account_id>(create).value();
  }
  account_id accept(issued_invitation const& issued) {
    return all.accept(issued.token, "carl", "correct horse").value().account.value();
  }

  temporary_folder folder;
  system_io files;
  manual_clock time;
  seeded_rng random{7};
  identity people{folder.path(), files, time, random, {.argon2_memory_kib = 64}};
  staff_invitations& all = people.invitations();
  account_id boss = create_boss();
};

TEST_F(invitation_store, confirms_the_address_only_if_the_link_was_emailed) {
  auto const carl = accept(invite("gate", false));
  EXPECT_FALSE(people.accounts().profile_of(carl).value().is_email_confirmed);
  auto const emailed = all.renew(invite("clerk", false).invitation.number, boss, true).value();
  ASSERT_TRUE(all.accept_as(emailed.token, carl));
  EXPECT_TRUE(people.accounts().profile_of(carl).value().is_email_confirmed);
}

TEST_F(invitation_store, forgets_an_erased_account) {
  auto const first = invite("gate", true);
  auto const carl = accept(first);
  invite("clerk", true);
  EXPECT_EQ(all.delete_expired().value().deleted, 0U);
  ASSERT_TRUE(await_result<std::uint64_t>(
      [&](auto done) { people.access().change(dismiss{"carl"}, {}, std::move(done)); }));
  ASSERT_TRUE(
      await_result<void>([&](auto done) { people.personal().erase(carl, std::move(done)); }));
  EXPECT_TRUE(all.pending().empty());
  EXPECT_FALSE(all.find(first.invitation.number));
}

}  // namespace
}  // namespace chepiao::test::staff_invitation_tests
