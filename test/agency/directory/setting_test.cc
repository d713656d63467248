#include "agency/directory/setting_desk.h"

#include <set>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agency/directory/amount.h"
#include "test/agency/directory/agencies.h"

namespace chepiao::offices {
namespace {

using agency::strategy;
using ::testing::IsEmpty;
using namespace test;

class a_setting : public ::testing::Test {
 protected:
  strategy at_part(std::string_view where) { return all_->now()->settings->strategy_at(at(where)); }

  agencies all_;
};

TEST_F(a_setting, is_that_of_the_nearest_part_above) {
  EXPECT_EQ(at_part("/acme/beijing"), strategy::round_robin) << "where nobody has set anything";
  all_->settings.set(setting::strategy, {}, "least_tasks", chief()).value();
  EXPECT_EQ(at_part("/acme/beijing"), strategy::least_tasks);
  all_->settings.set(setting::strategy, at("/acme"), "load_balance", anna()).value();
  all_.open_again();
  EXPECT_EQ(at_part("/acme/beijing"), strategy::load_balance);
  EXPECT_EQ(at_part("/acme"), strategy::load_balance);
  EXPECT_EQ(at_part("/bolt"), strategy::least_tasks);
  all_->settings.clear(setting::strategy, at("/acme"), anna()).value();
  EXPECT_EQ(at_part("/acme/beijing"), strategy::least_tasks);
  all_.open_again();
  EXPECT_EQ(at_part("/acme/beijing"), strategy::least_tasks);
}

TEST_F(a_setting, says_who_changed_it_last_and_what_it_was) {
  all_->settings.set(setting::lease, {}, "45", chief()).value();
  all_.time.advance(seconds{5});
  auto const other = editor{.who = account_id{9}, .over = reach::everywhere()};
  EXPECT_EQ(all_->settings.set(setting::lease, {}, "60", other).value().text(),
            "settings of /: leases.length 45 -> 60");
  auto const found = all_->now()->settings->find(setting::lease, at("/acme"));
  EXPECT_EQ(found.value, 60);
  EXPECT_EQ(found.from, scope{});
  EXPECT_EQ(found.set->by, account_id{9});
  EXPECT_EQ(found.set->at, all_.time.now());
  EXPECT_FALSE(all_->now()->settings->find(setting::deadline).from) << "nobody has set it";
}

TEST_F(a_setting, is_refused_out_of_bounds_or_reach) {
  auto const refused = [&](setting what, std::string_view where, std::string_view value,
                           editor const& by) {
    return why_not(all_->settings.set(what, at(where), value, by));
  };
  EXPECT_EQ(refused(setting::lease, "/", "14", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::lease, "/", "301", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::lease, "/", "30 ", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::lease, "/", "", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::md5_allowed, "/", "1", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::strategy, "/", "random", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::low_balance, "/", "-1", chief()), "invalid_field value");
  EXPECT_EQ(refused(setting::lease, "/acme", "30", chief()), "invalid_field scope");
  EXPECT_EQ(refused(setting::strategy, "/", "least_tasks", anna()), "not_allowed scope");
  EXPECT_EQ(refused(setting::strategy, "/bolt", "least_tasks", anna()), "not_allowed scope");
}

TEST_F(a_setting, of_leases_is_told_to_the_dispatcher) {
  auto const standard = agency::dispatch_rules{};
  auto const unset = all_->now()->settings->dispatch_rules();
  EXPECT_EQ(unset.lease, standard.lease);
  EXPECT_EQ(unset.taken_within, standard.taken_within);
  EXPECT_EQ(unset.silent_after, standard.silent_after);
  EXPECT_EQ(unset.remembered, standard.remembered);
  EXPECT_EQ(unset.verify_max, standard.verify_max);
  all_->settings.set(setting::verifications, {}, "5", chief()).value();
  EXPECT_EQ(all_->now()->settings->dispatch_rules().verify_max, 5);
}

TEST(the_table_of_settings, is_whole) {
  auto keys = std::set<std::string_view>{};
  for (auto const& row : setting_table()) {
    EXPECT_TRUE(keys.insert(row.key).second) << row.key;
    EXPECT_FALSE(row.help_zh.empty()) << row.key;
    EXPECT_FALSE(row.help_en.empty()) << row.key;
    EXPECT_EQ(setting_named(row.key), row.what);
    for (auto const value : {row.standard, row.least, row.most}) {
      EXPECT_EQ(value_in(row.what, text_of(row.what, value)), value) << row.key;
    }
  }
}

TEST(an_amount, is_read_as_it_is_written) {
  EXPECT_EQ(to_text(agency::fine_units{-123'400}), "-12.3400");
  EXPECT_EQ(to_text(agency::fine_units{-5}), "-0.0005");
  EXPECT_EQ(amount_in("-12.34"), agency::fine_units{-123'400});
  EXPECT_EQ(amount_in("0.0001"), agency::fine_units{1});
  EXPECT_EQ(amount_in("100000000"), agency::fine_units{1'000'000'000'000});
  for (auto const wrong :
       {"", "-", ".5", "1.", "1.00001", "1e3", "+1", "1,5", "100000000.0001", "9999999999"}) {
    EXPECT_FALSE(amount_in(wrong)) << wrong;
  }
}

}  // namespace
}  // namespace chepiao::offices
