#include "agency/directory/price_desk.h"

#include <chrono>

#include <gtest/gtest.h>

#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using agency::fine_units;
using agency::task_type;
using std::chrono::hours;
using namespace test;

std::vector<price_tier> fee(std::int64_t amount) {
  return {{.from = 0, .fee = fine_units{amount}}};
}

class a_price : public ::testing::Test {
 protected:
  std::uint64_t put(price_rule rule) {
    return all_->prices.put(std::move(rule), chief()).value().number;
  }

  // What Li pays for a booking at BJP001.
  std::int64_t now(std::uint64_t volume = 0) {
    auto const found = all_->now()->price_of({.user = kLi,
                                              .type = task_type::book_pnr,
                                              .office = kBeijing,
                                              .at = all_.time.now(),
                                              .volume = volume});
    return found ? agency::count(found->fee) : -1;
  }

  agencies all_;
};

// Each rule is ahead of all before it, and of those of others that would fit less well.
TEST_F(a_price, is_that_of_the_rule_that_fits_best) {
  EXPECT_EQ(now(), 0) << "a new file says that everything is free";
  put({.tiers = fee(10)});
  EXPECT_EQ(now(), 10) << "made later";
  put({.tiers = fee(20), .from = all_.time.now() - hours{1}});
  put({.tiers = fee(11)});
  EXPECT_EQ(now(), 20) << "began later";
  put({.type = task_type::book_pnr, .tiers = fee(30)});
  EXPECT_EQ(now(), 30) << "of this type";
  put({.office = kBeijing, .tiers = fee(40)});
  EXPECT_EQ(now(), 40) << "of this office";
  put({.office = kBeijing, .type = task_type::book_pnr, .tiers = fee(50)});
  EXPECT_EQ(now(), 50) << "of both";
  put({.where = at("/acme"), .tiers = fee(60)});
  EXPECT_EQ(now(), 60) << "of the user's agency";
  put({.where = at("/acme/beijing"), .tiers = fee(70)});
  put({.where = at("/acme"), .office = kBeijing, .type = task_type::book_pnr, .tiers = fee(61)});
  EXPECT_EQ(now(), 70) << "nearer to the user";
  put({.user = kLi, .tiers = fee(80)});
  EXPECT_EQ(now(), 80) << "of the user";

  all_->members.put({.account = account_id{5}, .username = "wu", .where = at("/acme")}, chief())
      .value();
  put({.user = account_id{5}, .office = kBeijing, .type = task_type::book_pnr, .tiers = fee(1)});
  put({.user = kLi, .type = task_type::query_av, .tiers = fee(2)});
  put({.user = kLi, .office = kShanghai, .tiers = fee(3)});
  put({.where = at("/acme/shanghai"), .tiers = fee(4)});
  put({.user = kLi, .tiers = fee(5), .from = all_.time.now() + milliseconds{1}});
  put({.user = kLi, .tiers = fee(6), .until = all_.time.now()});
  EXPECT_EQ(now(), 80) << "none of these fits";
  all_.open_again();
  EXPECT_EQ(now(), 80) << "after a restart";
}

TEST_F(a_price, falls_with_the_number_of_tasks_in_a_month) {
  put({.tiers = {{.from = 0, .fee = fine_units{100}},
                 {.from = 1'000, .fee = fine_units{80}},
                 {.from = 10'000, .fee = fine_units{50}}}});
  all_.open_again();
  EXPECT_EQ(now(0), 100);
  EXPECT_EQ(now(999), 100);
  EXPECT_EQ(now(1'000), 80);
  EXPECT_EQ(now(1'000'000), 50);
}

TEST_F(a_price, holds_from_one_moment_to_another) {
  auto const noon = all_.time.now() + hours{1};
  put({.tiers = fee(10), .from = noon, .until = noon + hours{1}});
  EXPECT_EQ(now(), 0);
  all_.time.set(noon);
  EXPECT_EQ(now(), 10);
  all_.time.set(noon + hours{1});
  EXPECT_EQ(now(), 0);
}

TEST_F(a_price, is_unknown_where_no_rule_fits) {
  EXPECT_EQ(all_->prices.drop(1, chief()).value().text(),
            "price 1: scope / -> -, charged free -> -");
  EXPECT_EQ(now(), -1);
}

TEST_F(a_price, can_be_changed) {
  auto const number = put({.charged = charging::always, .tiers = fee(10)});
  auto const done = all_->prices.put(
      {.number = number, .charged = charging::always, .tiers = fee(25'000)}, chief());
  EXPECT_EQ(done.value().what.text(), "price 2: fee 0.0010 from 0 -> 2.5000 from 0");
  EXPECT_EQ(now(), 25'000);
  EXPECT_EQ(why_not(all_->prices.put({.number = 99, .tiers = fee(1)}, chief())), "not_found");
}

TEST_F(a_price, is_set_by_who_administers_those_who_pay_it) {
  all_->members.put({.account = kAnna, .username = "anna", .where = at("/acme")}, chief()).value();
  auto const refused = [&](price_rule rule, editor const& by) {
    return why_not(all_->prices.put(std::move(rule), by));
  };
  EXPECT_EQ(refused({.user = kLi, .tiers = fee(1)}, anna()), "");
  EXPECT_EQ(refused({.user = kLi, .tiers = fee(1)}, bo()), "unknown_account user");
  EXPECT_EQ(refused({.user = kAnna, .tiers = fee(1)}, anna()), "not_allowed user") << "her own";
  EXPECT_EQ(refused({.where = at("/acme"), .charged = charging::free}, anna()), "not_allowed user")
      << "hers, too";
  EXPECT_EQ(refused({.tiers = fee(1)}, anna()), "not_allowed scope");
  EXPECT_EQ(why_not(all_->prices.drop(1, anna())), "not_found");
  EXPECT_EQ(all_->now()->prices_within(anna().over).size(), 1);
}

TEST_F(a_price, is_one_that_can_be) {
  auto const refused = [&](price_rule rule) {
    return why_not(all_->prices.put(std::move(rule), chief()));
  };
  EXPECT_EQ(refused({.tiers = {}}), "invalid_field tiers");
  EXPECT_EQ(refused({.charged = charging::free, .tiers = fee(1)}), "invalid_field tiers");
  EXPECT_EQ(refused({.tiers = fee(-1)}), "invalid_field tiers");
  EXPECT_EQ(refused({.tiers = {{.from = 5, .fee = {}}}}), "invalid_field tiers");
  EXPECT_EQ(refused({.tiers = {{.from = 0, .fee = {}}, {.from = 0, .fee = {}}}}),
            "invalid_field tiers");
  EXPECT_EQ(refused({.user = kLi, .where = at("/acme"), .tiers = fee(1)}), "invalid_field scope");
  EXPECT_EQ(refused({.office = office_named("XXX999"), .tiers = fee(1)}), "not_found office");
  auto const now = all_.time.now();
  EXPECT_EQ(refused({.tiers = fee(1), .from = now, .until = now}), "invalid_field until");
}

}  // namespace
}  // namespace chepiao::offices
