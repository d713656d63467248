#include "retail/waiting_room/fairness.h"

#include <algorithm>
#include <functional>
#include <memory>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "retail/waiting_room/fact_text.h"
#include "sales/event/record.h"
#include "test/retail/waiting_room/some_sale.h"

// What somebody finds who has nothing but the record.

namespace chepiao::test {
namespace {

using std::chrono::minutes;

fairness_report check(std::string const& text, std::vector<admission_use> const& uses = {}) {
  auto in = std::istringstream{text};
  return check_fairness(in, uses);
}

std::string first_code(fairness_report const& r) {
  return r.findings.empty() ? "" : r.findings.front().code;
}

class published_record : public testing::Test {
 protected:
  published_record() {
    world.pass(minutes{2});
    for (auto who = 1U; who <= 8; ++who) {
      EXPECT_TRUE(world.enter(sale, who));
    }
    world.pass(minutes{8});
    EXPECT_TRUE(world.enter(sale, 9));
    world.pass(seconds{20});
    text = world.records.whole(sale);
  }

  // What an operator could publish who makes the record anew, seals and all.
  std::string forged(std::function<void(std::vector<hall_fact>&)> const& change) const {
    auto facts = std::vector<hall_fact>{};
    auto seal = digest256{};
    for (auto page = std::uint32_t{1}; !world.records.read(sale, page).empty(); ++page) {
      for (auto& each : read_page(world.records.read(sale, page), seal)) {
        facts.push_back(std::move(each));
      }
    }
    change(facts);
    auto out = std::string{};
    seal = {};
    for (auto const& each : facts) {
      auto page = std::string{};
      append_line(page, each);
      seal = seal_page(page, seal);
      out += page;
    }
    return out;
  }
  template <typename Fact>
  static Fact& first(std::vector<hall_fact>& facts) {
    for (auto& each : facts) {
      if (auto* found = std::get_if<Fact>(&each)) {
        return *found;
      }
    }
    throw std::logic_error{"no such fact"};
  }

  some_sale world;
  sale_id sale = world.announce(world.plan()).value();
  std::string text;
};

TEST_F(published_record, proves_a_fair_sale_without_any_secret) {
  auto const report = check(text);
  EXPECT_TRUE(report.clean()) << text_of(report);
  EXPECT_EQ(report.sale, std::to_underlying(sale));
  EXPECT_EQ(report.entered, 9U);
  EXPECT_EQ(report.drawn, 8U);
  EXPECT_EQ(report.let_in, 4U);
  EXPECT_EQ(report.lull_max, seconds{20});
}

TEST_F(published_record, tells_each_where_they_stood) {
  for (auto who = 1U; who <= 9; ++who) {
    auto const mine = world.place_of(sale, who);
    auto const found = world.check(sale, std::to_underlying(mine.who)).asked_for;
    ASSERT_TRUE(found);
    EXPECT_EQ(found->place, mine.place);
    EXPECT_EQ(found->let_in_at, mine.let_in_at);
  }
  EXPECT_FALSE(world.check(sale, 12'345).asked_for);
}

TEST_F(published_record, shows_any_byte_that_was_changed) {
  for (auto i = std::size_t{0}; i < text.size(); ++i) {
    auto changed = text;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    EXPECT_FALSE(check(changed).clean()) << i;
  }
}

TEST_F(published_record, shows_a_line_that_was_taken_out) {
  for (auto at = std::size_t{0}; at < text.size();) {
    auto const end = text.find('\n', at) + 1;
    EXPECT_FALSE(check(text.substr(0, at) + text.substr(end)).clean() && end < text.size()) << at;
    at = end;
  }
}

TEST_F(published_record, holds_the_operator_to_the_seed) {
  EXPECT_EQ(first_code(check(
                forged([](auto& facts) { first<order_drawn>(facts).seed.fill(std::byte{3}); }))),
            "seed_changed");
}

TEST_F(published_record, names_what_breaks_the_rules) {
  struct harm {
    char const* code;
    std::function<void(std::vector<hall_fact>&)> change;
  };
  auto const harms = std::vector<harm>{
      {"too_fast", [](auto& f) { first<people_let_in>(f).through = 5; }},
      {"too_fast", [](auto& f) { first<sale_announced>(f).plan.per_minute = 1; }},
      {"nobody_there", [](auto& f) { first<people_let_in>(f).through = 500; }},
      {"entered_twice",
       [](auto& f) { std::get<person_entered>(f[3]).who = first<person_entered>(f).who; }},
      {"number_missing", [](auto& f) { f.erase(f.begin() + 2); }},
      {"drawn_too_early",
       [](auto& f) { first<sale_announced>(f).plan.opens_at += std::chrono::hours{1}; }},
      {"late_in_the_draw",
       [](auto& f) { first<sale_announced>(f).plan.opens_at -= std::chrono::minutes{9}; }},
      {"doors_shut",
       [](auto& f) { first<sale_announced>(f).plan.doors_at += std::chrono::minutes{5}; }},
      {"time_went_back", [](auto& f) { first<person_entered>(f).at += std::chrono::minutes{1}; }},
      {"drawn_twice", [](auto& f) { f.push_back(first<order_drawn>(f)); }},
      {"let_in_before_the_draw",
       [](auto& f) { std::erase_if(f, [](auto const& e) { return e.index() == 2; }); }},
  };
  for (auto const& each : harms) {
    auto const report = check(forged(each.change));
    auto const named = std::ranges::any_of(
        report.findings, [&](auto const& found) { return found.code == each.code; });
    EXPECT_TRUE(named) << each.code << "\n" << text_of(report);
  }
}

TEST_F(published_record, tells_which_purchases_had_no_right) {
  auto const opened = world.hall->find(sale).value().plan.opens_at;
  auto const use = [&](std::uint32_t number, milliseconds after) {
    return admission_use{.number = number, .at = opened + after, .seq = 5};
  };
  EXPECT_TRUE(check(text, {use(2, seconds{5}), use(1, seconds{6})}).clean());
  EXPECT_EQ(first_code(check(text, {use(1, seconds{5}), use(1, seconds{6})})), "used_twice");
  EXPECT_EQ(first_code(check(text, {use(4, seconds{5})})), "used_too_early");
  EXPECT_EQ(first_code(check(text, {use(1, minutes{6})})), "used_too_late");
  EXPECT_EQ(first_code(check(text, {use(5, seconds{25})})), "never_let_in");
  EXPECT_EQ(first_code(check(text, {use(0, seconds{25})})), "never_let_in");
}

TEST(any_text, is_no_record_or_a_clean_one) {
  EXPECT_EQ(first_code(check("")), "no_sale");
  EXPECT_EQ(first_code(check("hello\n")), "unsealed_end");
  EXPECT_EQ(first_code(check("seal \n")), "page_changed");
}

// As the engine writes it: with the order, or with the wish of who waits for seats.
TEST(journal, tells_which_admissions_bought_something) {
  auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
  auto const begun = instant{seconds{1'000}};
  log.begin_epoch(begun, "test");
  auto const append = [&](milliseconds after, event what) {
    auto const history = std::vector<record>{
        {.at = begun + after, .identity = {}, .result = {}, .events = {std::move(what)}}};
    return log.append(begun + after, 1, encode(history)).seq;
  };
  auto ordered = order_reserved{};
  ordered.admitted = hall_admission{.sale = 7, .number = 3};
  auto waits = order_waitlisted{};
  waits.admitted = hall_admission{.sale = 7, .number = 4};
  auto const first = append(seconds{1}, ordered);
  append(seconds{2}, order_reserved{});
  auto const second = append(seconds{3}, waits);
  auto const used = admissions_used(log);
  ASSERT_EQ(used.size(), 1U);
  auto const& mine = used.at(7);
  ASSERT_EQ(mine.size(), 2U);
  EXPECT_EQ(mine[0].number, 3U);
  EXPECT_EQ(mine[0].at, begun + seconds{1});
  EXPECT_EQ(mine[0].seq, first);
  EXPECT_EQ(mine[1].number, 4U);
  EXPECT_EQ(mine[1].seq, second);
}

}  // namespace
}  // namespace chepiao::test
