#include <chrono>

#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using namespace chepiao::test;

// Anna administers Acme, and was given Bolt's office for ten days.
class passed_on_grants : public testing::Test {
 protected:
  static constexpr auto kMei = account_id{77};

  passed_on_grants() {
    for (auto const& [who, name] : {std::pair{kAnna, "anna"}, std::pair{kMei, "mei"}}) {
      all_->members
          .put({.account = who,
                .username = name,
                .where = at("/acme"),
                .status = member_status::active},
               chief())
          .value();
    }
    give_anna({.until = in_days(10)});
  }

  instant in_days(int days) { return all_.time.now() + std::chrono::days{days}; }
  void give_anna(office_grant terms) {
    terms.user = kAnna;
    terms.office = kBolt;
    all_->offices.grant(terms, chief()).value();
  }
  std::string pass_on(account_id user, editor const& by, std::optional<instant> until = {}) {
    return why_not(all_->offices.grant({.user = user, .office = kBolt, .until = until}, by));
  }
  bool works(account_id user, int days = 0) {
    return all_->now()->may_work_for(user, kBolt, in_days(days));
  }
  static editor li() { return {.who = kLi, .over = anna().over}; }

  agencies all_;
};

TEST_F(passed_on_grants, last_as_long_as_their_source) {
  EXPECT_EQ(pass_on(kLi, anna(), in_days(11)), "invalid_field until");
  EXPECT_EQ(pass_on(kLi, anna()), "");
  EXPECT_EQ(pass_on(kMei, anna(), in_days(5)), "");
  all_.open_again();
  EXPECT_TRUE(works(kLi, 9));
  EXPECT_FALSE(works(kLi, 10));
  EXPECT_EQ(all_->now()->offices->ending(in_days(8), in_days(11)).size(), 2U) << "both reminded";
  give_anna({.until = in_days(20)});
  EXPECT_TRUE(works(kLi, 19));
  EXPECT_FALSE(works(kMei, 5));
  give_anna({.is_suspended = true});
  EXPECT_FALSE(works(kLi));
  EXPECT_EQ(pass_on(kLi, anna()), "not_found office");
  give_anna({});
  EXPECT_TRUE(works(kLi, 1000));
}

TEST_F(passed_on_grants, are_revoked_with_their_source_for_good) {
  ASSERT_EQ(pass_on(kLi, anna()), "");
  ASSERT_EQ(pass_on(kMei, li()), "");
  EXPECT_FALSE(works(kMei, 10));
  all_->offices.take(kAnna, kBolt, bo()).value();
  give_anna({});
  EXPECT_FALSE(works(kLi) || works(kMei));
  all_.open_again();
  EXPECT_EQ(all_->now()->offices->grants_for(kBolt).size(), 1U);
}

TEST_F(passed_on_grants, go_with_a_deleted_member_unless_the_office_took_them_over) {
  ASSERT_EQ(pass_on(kLi, anna()), "");
  ASSERT_EQ(pass_on(kMei, anna()), "");
  ASSERT_EQ(pass_on(kMei, chief()), "");
  all_->members.forget(kAnna).value();
  all_.open_again();
  EXPECT_EQ(all_->now()->offices->find(kLi, kBolt), nullptr);
  EXPECT_TRUE(works(kMei, 1000));
}

TEST_F(passed_on_grants, cannot_replace_a_grant_of_somebody_else) {
  ASSERT_EQ(pass_on(kLi, anna()), "");
  EXPECT_EQ(pass_on(kAnna, anna()), "invalid_field user");
  EXPECT_EQ(pass_on(kAnna, li()), "invalid_field user");
  all_->offices.grant({.user = kMei, .office = kBolt, .is_suspended = true}, chief()).value();
  EXPECT_EQ(pass_on(kMei, anna()), "invalid_field user");
  auto const elsewhere = editor{.who = kAnna, .over = reach{{at("/acme/shanghai")}}};
  EXPECT_EQ(pass_on(kLi, elsewhere), "unknown_account user");
}

TEST_F(passed_on_grants, leave_the_user_manageable_by_who_passed_them_on) {
  ASSERT_EQ(pass_on(kLi, anna()), "");
  EXPECT_TRUE(may_know_secrets(*all_->now(), kLi, anna()));
  EXPECT_FALSE(may_know_secrets(*all_->now(), kLi, {.who = kMei, .over = anna().over}));
}

}  // namespace
}  // namespace chepiao::offices
