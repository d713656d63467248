#include "agency/directory/member_desk.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using ::testing::IsEmpty;
using namespace test;

constexpr auto kNew = account_id{77};

class a_member : public ::testing::Test {
 protected:
  member const& standing_of(account_id who) {
    now_ = all_->now();
    return *now_->members->find(who);
  }

  agencies all_;
  std::shared_ptr<records const> now_;
};

TEST_F(a_member, waits_until_somebody_has_looked) {
  all_->members.join(kNew, "xiao-wang", at("/acme")).value();
  EXPECT_EQ(standing_of(kNew).status, member_status::waiting);
  EXPECT_FALSE(standing_of(kNew).may_publish(agency::task_type::query_av));

  EXPECT_EQ(why_not(all_->members.put(
                {.account = kNew, .where = at("/acme"), .status = member_status::active}, bo())),
            "unknown_account account");
  auto const done = all_->members.put(
      {.account = kNew, .where = at("/acme"), .status = member_status::active}, anna());
  EXPECT_EQ(done.value().text(), "member 000000000000004d: status waiting -> active");
  EXPECT_TRUE(standing_of(kNew).may_publish(agency::task_type::query_av));
  EXPECT_EQ(standing_of(kNew).username, "xiao-wang");

  all_->members.join(kNew, "xiao-wang", at("/bolt")).value();
  EXPECT_EQ(standing_of(kNew).where, at("/acme")) << "who is a member stays what they are";
}

TEST_F(a_member, is_served_at_once_where_nobody_wants_to_look) {
  all_->settings.set(setting::approval_needed, at("/bolt"), "false", bo()).value();
  all_->members.join(kNew, "xiao-wang", at("/bolt")).value();
  EXPECT_EQ(standing_of(kNew).status, member_status::active);
}

TEST_F(a_member, is_nobody_who_was_never_asked) {
  EXPECT_EQ(why_not(all_->members.put({.account = kNew, .where = at("/acme")}, anna())),
            "unknown_account account");
}

TEST_F(a_member, does_not_raise_their_own_credit) {
  all_->members.put({.account = kAnna, .username = "anna", .where = at("/acme")}, chief()).value();
  EXPECT_EQ(why_not(all_->members.put(
                {.account = kAnna, .where = at("/acme"), .credit = agency::fine_units{5}}, anna())),
            "not_allowed account");
}

TEST_F(a_member, has_terms_within_bounds) {
  auto const refused = [&](auto change) {
    auto asked = agencies::li();
    change(asked);
    return why_not(all_->members.put(asked, anna()));
  };
  EXPECT_EQ(refused([](member& m) { m.share = 0; }), "invalid_field share");
  EXPECT_EQ(refused([](member& m) { m.share = 101; }), "invalid_field share");
  EXPECT_EQ(refused([](member& m) { m.credit = agency::fine_units{-1}; }), "invalid_field credit");
  EXPECT_EQ(refused([](member& m) { m.low_balance = agency::fine_units{-1}; }),
            "invalid_field low_balance");
  EXPECT_EQ(refused([](member& m) { m.where = at("/bolt"); }), "not_allowed scope");
}

TEST_F(a_member, is_warned_when_there_is_less_than_they_wish_or_the_agency_says) {
  EXPECT_EQ(all_->now()->low_balance_of(kLi), agency::fine_units{1'000'000});
  all_->settings.set(setting::low_balance, at("/acme"), "20.5", anna()).value();
  EXPECT_EQ(all_->now()->low_balance_of(kLi), agency::fine_units{205'000});
  auto li = agencies::li();
  li.low_balance = agency::fine_units{7};
  all_->members.put(li, anna()).value();
  EXPECT_EQ(all_->now()->low_balance_of(kLi), agency::fine_units{7});
}

TEST_F(a_member, is_forgotten_with_all_that_was_theirs) {
  all_->offices.grant({.user = kLi, .office = kBeijing}, anna()).value();
  auto const key = all_->configs.add(kLi, {.name = "till"}, anna()).value().api_key;
  all_->prices.put({.user = kLi, .charged = charging::free}, chief()).value();
  auto office = beijing();
  office.buyer = kLi;
  all_->offices.put(office, chief()).value();

  all_->members.forget(kLi).value();
  for (auto const restarted : {false, true}) {
    auto const now = all_->now();
    EXPECT_EQ(now->members->find(kLi), nullptr) << restarted;
    EXPECT_FALSE(now->offices->grants.contains(kLi)) << restarted;
    EXPECT_EQ(now->buyer_of(kBeijing), std::nullopt) << restarted;
    EXPECT_FALSE(all_->configs.find(key)) << restarted;
    EXPECT_EQ(now->prices->rules().size(), 1) << restarted;
    all_.open_again();
  }
}

}  // namespace
}  // namespace chepiao::offices
