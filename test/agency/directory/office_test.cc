#include "agency/directory/office_desk.h"

#include <chrono>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using std::chrono::hours;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using namespace test;

class an_office : public ::testing::Test {
 protected:
  std::vector<agency::office_no> offices_of_li() {
    return all_->now()->offices_of(kLi, all_.time.now());
  }

  agencies all_;
};

TEST_F(an_office, is_open_to_whom_it_was_granted) {
  EXPECT_THAT(offices_of_li(), IsEmpty());
  all_->offices.grant({.user = kLi, .office = kShanghai}, anna()).value();
  all_->offices.grant({.user = kLi, .office = kBeijing}, anna()).value();
  EXPECT_THAT(offices_of_li(), ElementsAre(kBeijing, kShanghai));
  EXPECT_TRUE(all_->now()->may_work_for(kLi, kBeijing, all_.time.now()));
  EXPECT_FALSE(all_->now()->may_work_for(kLi, kBolt, all_.time.now()));
  all_.open_again();
  EXPECT_THAT(offices_of_li(), ElementsAre(kBeijing, kShanghai)) << "after a restart";
}

TEST_F(an_office, is_closed_to_them_when_the_time_is_over) {
  auto const evening = all_.time.now() + hours{8};
  all_->offices.grant({.user = kLi, .office = kBeijing, .until = evening}, anna()).value();
  EXPECT_EQ(all_->now()->offices->ending(all_.time.now(), evening + hours{1}).size(), 1);
  EXPECT_THAT(all_->now()->offices->ending(all_.time.now(), evening), IsEmpty());
  all_.time.advance(hours{8} - milliseconds{1});
  EXPECT_THAT(offices_of_li(), ElementsAre(kBeijing));
  all_.time.advance(milliseconds{1});
  EXPECT_THAT(offices_of_li(), IsEmpty());
  EXPECT_EQ(
      why_not(all_->offices.grant({.user = kLi, .office = kBeijing, .until = evening}, anna())),
      "invalid_field until");
}

TEST_F(an_office, is_closed_to_who_is_suspended_disabled_or_sent_away) {
  all_->offices.grant({.user = kLi, .office = kBeijing, .is_suspended = true}, anna()).value();
  EXPECT_THAT(offices_of_li(), IsEmpty());
  all_->offices.grant({.user = kLi, .office = kBeijing}, anna()).value();
  EXPECT_THAT(offices_of_li(), ElementsAre(kBeijing));

  auto li = agencies::li();
  li.status = member_status::disabled;
  all_->members.put(li, anna()).value();
  EXPECT_THAT(offices_of_li(), IsEmpty());
  all_->members.put(agencies::li(), anna()).value();
  EXPECT_THAT(offices_of_li(), ElementsAre(kBeijing));

  all_->offices.take(kLi, kBeijing, anna()).value();
  EXPECT_THAT(offices_of_li(), IsEmpty());
  EXPECT_EQ(why_not(all_->offices.take(kLi, kBeijing, anna())), "not_found");
}

TEST_F(an_office, that_is_closed_has_nobody_who_works_or_buys_for_it) {
  all_->offices.grant({.user = kLi, .office = kBeijing}, anna()).value();
  auto changed = beijing();
  changed.buyer = account_id{99};
  all_->offices.put(changed, chief()).value();
  EXPECT_EQ(all_->now()->buyer_of(kBeijing), account_id{99});
  changed.is_open = false;
  all_->offices.put(changed, anna()).value();
  EXPECT_THAT(offices_of_li(), IsEmpty());
  EXPECT_EQ(all_->now()->buyer_of(kBeijing), std::nullopt);
}

TEST_F(an_office, is_administered_by_those_above_it_only) {
  EXPECT_EQ(why_not(all_->offices.put(beijing(), anna())), "");
  EXPECT_EQ(why_not(all_->offices.put(beijing(), bo())), "not_allowed number");
  auto stolen = beijing();
  stolen.where = at("/bolt");
  EXPECT_EQ(why_not(all_->offices.put(stolen, anna())), "not_allowed scope");
  EXPECT_EQ(why_not(all_->offices.grant({.user = kLi, .office = kBolt}, anna())),
            "not_found office");
  EXPECT_EQ(why_not(all_->offices.grant({.user = kLi, .office = kBolt}, bo())),
            "unknown_account user");

  auto const now = all_->now();
  EXPECT_EQ(now->offices_within(chief().over).size(), 3);
  EXPECT_EQ(now->offices_within(anna().over).size(), 2);
  ASSERT_EQ(now->offices_within(bo().over).size(), 1);
  EXPECT_EQ(now->offices_within(bo().over).front()->number, kBolt);
  EXPECT_THAT(now->offices_within({}), IsEmpty());
}

TEST_F(an_office, buys_with_nobody_elses_money) {
  auto changed = beijing();
  changed.buyer = kLi;
  EXPECT_EQ(why_not(all_->offices.put(changed, anna())), "not_allowed buyer");
  changed.buyer = kAnna;
  EXPECT_EQ(why_not(all_->offices.put(changed, anna())), "") << "her own";
  changed.name = "北京总部";
  auto const other_admin = editor{.who = account_id{8}, .over = anna().over};
  EXPECT_EQ(why_not(all_->offices.put(changed, other_admin)), "") << "who it was before may stay";
}

TEST_F(an_office, says_what_changed_but_no_telephone_number) {
  auto changed = beijing();
  changed.name = "北京二部";
  changed.contact = "王伟 13800000000";
  EXPECT_EQ(all_->offices.put(changed, anna()).value().text(),
            "office BJP001: name 北京一部 -> 北京二部, contact ***");
  EXPECT_THAT(all_->offices.put(changed, anna()).value().fields, IsEmpty());
  changed.contact = "王伟 13900000000";
  EXPECT_EQ(all_->offices.put(changed, anna()).value().text(), "office BJP001: contact ***");
  all_.open_again();
  EXPECT_EQ(all_->now()->offices->find(kBeijing)->contact, "王伟 13900000000");
}

TEST_F(an_office, has_a_name_a_station_and_a_number_that_can_be) {
  auto const refused = [&](auto change) {
    auto asked = beijing();
    change(asked);
    return why_not(all_->offices.put(asked, chief()));
  };
  EXPECT_EQ(refused([](office& o) { o.number = {}; }), "invalid_field number");
  EXPECT_EQ(refused([](office& o) { o.name = ""; }), "invalid_field name");
  EXPECT_EQ(refused([](office& o) { o.name = "a\nb"; }), "invalid_field name");
  EXPECT_EQ(refused([](office& o) { o.name.assign(65, 'x'); }), "invalid_field name");
  EXPECT_EQ(refused([](office& o) { o.station = "bjp"; }), "invalid_field station");
  EXPECT_EQ(refused([](office& o) { o.contact.assign(201, 'x'); }), "invalid_field contact");
}

TEST(reach, is_where_a_role_gives_the_permission) {
  auto const now = instant{hours{1'000}};
  auto const grants = std::vector<grant>{
      {.number = 1, .holder = kAnna, .role = "gate", .where = at("/acme")},
      {.number = 2, .holder = kAnna, .role = "gate", .where = at("/bolt"), .until = now},
      {.number = 3, .holder = kAnna, .role = "support", .where = at("/dash")},
      {.number = 4, .holder = kBo, .role = "gate", .where = at("/echo")}};
  auto const found = reach_of(access_book{{}, grants}, kAnna, permission_of("checkIn"), now);
  EXPECT_TRUE(found.covers(at("/acme")));
  EXPECT_TRUE(found.covers(at("/acme/beijing")));
  EXPECT_FALSE(found.covers(at("/bolt"))) << "it has ended";
  EXPECT_FALSE(found.covers(at("/dash"))) << "another role";
  EXPECT_FALSE(found.covers(at("/echo"))) << "somebody else's";
  EXPECT_FALSE(found.is_everywhere());
}

}  // namespace
}  // namespace chepiao::offices
