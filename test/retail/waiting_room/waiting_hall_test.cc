#include "retail/waiting_room/waiting_hall.h"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include "catalog/timetable/timetable.h"
#include "sales/command/refusals.h"
#include "test/retail/waiting_room/some_sale.h"

namespace chepiao::test {
namespace {

using std::chrono::minutes;

class waiting_room : public testing::Test {
 protected:
  some_sale world;
  sale_id sale = world.announce(world.plan()).value();
};

TEST_F(waiting_room, opens_its_doors_when_it_said) {
  EXPECT_EQ(world.enter(sale, 1).error().code, refusal_code::not_on_sale_yet);
  world.pass(minutes{1});
  auto const told = world.enter(sale, 1);
  ASSERT_TRUE(told);
  EXPECT_EQ(told->place, 0U) << "nobody has one before the draw";
  EXPECT_FALSE(told->let_in_at);
  EXPECT_EQ(world.hall->find(sale, account_id{2}).error().code, refusal_code::waiting_room);
  EXPECT_EQ(world.enter(sale_id{9}, 1).error().code, refusal_code::unknown_sale);
}

TEST_F(waiting_room, draws_who_came_before_the_opening_and_puts_the_rest_behind) {
  world.pass(minutes{2});
  for (auto who = 1U; who <= 20; ++who) {
    ASSERT_TRUE(world.enter(sale, who));
  }
  world.pass(minutes{8});
  ASSERT_TRUE(world.enter(sale, 21));
  ASSERT_TRUE(world.enter(sale, 22));
  auto places = std::set<std::uint32_t>{};
  auto in_place = 0;
  for (auto who = 1U; who <= 20; ++who) {
    auto const place = world.place_of(sale, who).place;
    places.insert(place);
    in_place += place == who ? 1 : 0;
  }
  EXPECT_EQ(places.size(), 20U);
  EXPECT_EQ(*places.rbegin(), 20U);
  EXPECT_LT(in_place, 10) << "who came first has no advantage";
  EXPECT_EQ(world.place_of(sale, 21).place, 21U);
  EXPECT_EQ(world.place_of(sale, 22).place, 22U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

// The thread may look late: whoever came in time is drawn all the same.
TEST_F(waiting_room, goes_by_when_people_came_not_by_when_it_looked) {
  world.time.advance(minutes{9});
  auto in_time = result<my_place>{refuse(refusal_code::overloaded)};
  auto late = in_time;
  world.come(sale, 1, &in_time);
  world.time.advance(minutes{1});
  world.come(sale, 2, &late);
  world.hall->work();
  EXPECT_EQ(in_time.value().place, 1U);
  EXPECT_EQ(late.value().place, 2U);
  EXPECT_EQ(world.check(sale).drawn, 1U);
}

TEST_F(waiting_room, has_one_place_for_each_account) {
  world.pass(minutes{2});
  for (auto i = 0; i < 1'000; ++i) {
    world.come(sale, 1);
  }
  world.come(sale, 2);
  world.hall->work();
  ASSERT_TRUE(world.enter(sale, 1));
  EXPECT_EQ(world.hall->find(sale).value().line.entered, 2U);
}

TEST_F(waiting_room, lets_in_at_its_pace_and_in_order) {
  world.pass(minutes{2});
  for (auto who = 1U; who <= 10; ++who) {
    world.come(sale, who);
  }
  world.pass(minutes{8});
  auto const let_in = [&] { return world.hall->find(sale).value().line.let_in; };
  EXPECT_EQ(let_in(), 2U);
  world.pass(seconds{9});
  EXPECT_EQ(let_in(), 2U);
  world.pass(seconds{1});
  EXPECT_EQ(let_in(), 3U);
  for (auto who = 1U; who <= 10; ++who) {
    auto const told = world.place_of(sale, who);
    EXPECT_EQ(told.let_in_at.has_value(), told.place <= 3);
    if (!told.let_in_at) {
      EXPECT_EQ(told.ahead, told.place - 4);
      EXPECT_EQ(told.wait, seconds{10} * (told.place - 3));
    }
  }
  world.pass(minutes{10});
  EXPECT_EQ(let_in(), 5U) << "a lull is made up for by two at most";
}

TEST_F(waiting_room, lets_in_at_once_who_finds_nobody_waiting) {
  world.pass(minutes{15});
  auto const told = world.enter(sale, 1).value();
  EXPECT_EQ(told.let_in_at, world.time.now());
  EXPECT_EQ(told.good_until, world.time.now() + seconds{300});
}

TEST_F(waiting_room, takes_who_let_an_admission_pass_at_the_end_of_the_line) {
  world.pass(minutes{15});
  ASSERT_TRUE(world.enter(sale, 1)->let_in_at);
  world.pass(seconds{299});
  EXPECT_EQ(world.enter(sale, 1)->place, 1U);
  for (auto who = 2U; who <= 5; ++who) {
    ASSERT_TRUE(world.enter(sale, who));
  }
  world.pass(seconds{1});
  auto const again = world.enter(sale, 1).value();
  EXPECT_EQ(again.place, 6U);
  EXPECT_FALSE(again.let_in_at);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, stands_still_and_goes_on_as_staff_says) {
  auto const set_pace = [&](std::uint32_t pace) {
    auto done = result<void>{refuse(refusal_code::overloaded)};
    world.hall->change_pace(sale, pace, [&](result<void> r) { done = std::move(r); });
    world.hall->work();
    EXPECT_TRUE(done);
  };
  world.pass(minutes{10});
  for (auto who = 1U; who <= 8; ++who) {
    world.come(sale, who);
  }
  world.hall->work();
  set_pace(0);
  world.pass(minutes{20});
  EXPECT_EQ(world.hall->find(sale).value().line.let_in, 2U);
  set_pace(60);
  world.pass(seconds{1});
  EXPECT_EQ(world.hall->find(sale).value().line.let_in, 3U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, stands_before_its_departures_until_it_ends) {
  auto const covered = departure_id{.service = service_id{3}, .day = service_day{20'801}};
  auto const other = departure_id{.service = service_id{3}, .day = service_day{20'802}};
  EXPECT_EQ(world.hall->sale_of(timetable{}, covered), sale);
  EXPECT_EQ(world.hall->sale_of(timetable{}, other), std::nullopt);
  EXPECT_EQ(world.announce(world.plan()).error(),
            (refusal{refusal_code::invalid_field, "services"}));
  world.hall->end(sale, [](result<void> const& r) { EXPECT_TRUE(r); });
  world.hall->work();
  EXPECT_EQ(world.hall->sale_of(timetable{}, covered), std::nullopt);
  EXPECT_EQ(world.enter(sale, 1).error().code, refusal_code::unknown_sale);
  EXPECT_GT(world.announce(world.plan()).value(), sale);
}

TEST_F(waiting_room, loses_nobodys_place_in_a_restart) {
  world.pass(minutes{2});
  for (auto who = 1U; who <= 30; ++who) {
    world.come(sale, who);
  }
  world.pass(minutes{1});
  world.open();
  EXPECT_EQ(world.hall->find(sale).value().line.entered, 30U);
  world.pass(minutes{8});
  auto before = std::map<unsigned, my_place>{};
  for (auto who = 1U; who <= 30; ++who) {
    before[who] = world.place_of(sale, who);
  }
  world.open();
  for (auto const& [who, place] : before) {
    auto const now = world.place_of(sale, who);
    EXPECT_EQ(now.place, place.place);
    EXPECT_EQ(now.let_in_at, place.let_in_at);
  }
  world.pass(minutes{1});
  EXPECT_GT(world.hall->find(sale).value().line.let_in, 2U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, tells_nobody_of_a_place_that_the_disk_did_not_take) {
  world.pass(minutes{2});
  world.records.is_full = true;
  EXPECT_EQ(world.enter(sale, 1).error().code, refusal_code::storage_full);
  EXPECT_EQ(world.hall->find(sale, account_id{1}).error().code, refusal_code::waiting_room);
  world.records.is_full = false;
  ASSERT_TRUE(world.enter(sale, 1));
  world.records.is_full = true;
  world.pass(minutes{8});
  EXPECT_EQ(world.enter(sale, 2).error().code, refusal_code::storage_full) << "no draw, no places";
  EXPECT_EQ(world.place_of(sale, 1).place, 0U);
  world.records.is_full = false;
  ASSERT_TRUE(world.enter(sale, 2));
  EXPECT_EQ(world.place_of(sale, 1).place, 1U);
  EXPECT_EQ(world.place_of(sale, 2).place, 2U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, is_not_confused_by_a_clock_that_goes_back) {
  world.pass(minutes{10});
  for (auto who = 1U; who <= 6; ++who) {
    ASSERT_TRUE(world.enter(sale, who));
  }
  world.open();
  world.pass(-minutes{5});
  ASSERT_TRUE(world.enter(sale, 7));
  EXPECT_EQ(world.place_of(sale, 7).place, 7U);
  EXPECT_EQ(world.hall->find(sale).value().line.let_in, 2U);
  world.pass(minutes{6});
  EXPECT_EQ(world.hall->find(sale).value().line.let_in, 4U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, takes_in_who_came_while_the_clock_went_back) {
  world.pass(minutes{10});
  auto told = std::array<result<my_place>, 3>{refuse(refusal_code::overloaded),
                                              refuse(refusal_code::overloaded),
                                              refuse(refusal_code::overloaded)};
  for (auto who = 1U; who <= 3; ++who) {
    world.come(sale, who, &told.at(who - 1));
    world.time.advance(seconds{-2});
  }
  world.hall->work();
  EXPECT_EQ(told[2].value().place, 3U);
  world.open();
  EXPECT_EQ(world.hall->find(sale).value().line.entered, 3U);
  EXPECT_TRUE(world.check(sale).clean()) << text_of(world.check(sale));
}

TEST_F(waiting_room, answers_everybody_when_it_closes) {
  world.pass(minutes{2});
  auto told = result<my_place>{refuse(refusal_code::overloaded)};
  world.come(sale, 1, &told);
  world.hall->stop();
  EXPECT_EQ(told.error().code, refusal_code::stopping);
  EXPECT_EQ(world.enter(sale, 2).error().code, refusal_code::stopping);
}

TEST_F(waiting_room, is_full_when_it_said) {
  auto plan = world.plan();
  plan.first_day = plan.last_day = service_day{20'900};
  plan.entries_max = 3;
  auto const small = world.announce(plan).value();
  world.pass(minutes{2});
  for (auto who = 1U; who <= 3; ++who) {
    ASSERT_TRUE(world.enter(small, who));
  }
  EXPECT_EQ(world.enter(small, 4).error().code, refusal_code::overloaded);
  EXPECT_TRUE(world.enter(small, 3));
}

TEST_F(waiting_room, knows_when_it_has_to_work) {
  EXPECT_EQ(world.hall->next_due(), world.hall->find(sale).value().plan.opens_at);
  world.pass(minutes{10});
  EXPECT_EQ(world.hall->next_due(), world.hall->find(sale).value().plan.ends_at);
  for (auto who = 1U; who <= 6; ++who) {
    ASSERT_TRUE(world.enter(sale, who));
  }
  EXPECT_EQ(world.hall->next_due(), world.time.now() + milliseconds{250});
}

// Those who wait ask in turns, and nobody asks long after the turn has come.
TEST_F(waiting_room, spreads_the_questions) {
  world.pass(minutes{9});
  for (auto who = 1U; who <= 20'000; ++who) {
    world.come(sale, who);
  }
  world.hall->work();
  auto in_second = std::map<std::int64_t, int>{};
  for (auto who = 1U; who <= 20'000; ++who) {
    auto const after = world.place_of(sale, who).ask_after;
    EXPECT_GE(after, seconds{2});
    EXPECT_LE(after, seconds{90});
    ++in_second[after / seconds{1}];
  }
  for (auto const& [second, questions] : in_second) {
    EXPECT_LE(questions, 6'000) << second;
  }
}

// Whatever happens: nobody overtakes, nobody is forgotten, and the record says so.
TEST(waiting_rooms, are_fair_on_any_day) {
  for (auto seed = 1U; seed <= 20; ++seed) {
    auto world = some_sale{seed};
    auto dice = seeded_rng{seed * 1'000};
    auto const sale = world.announce(world.plan()).value();
    auto let_in = std::map<std::uint32_t, instant>{};
    for (auto step = 0; step < 300; ++step) {
      world.records.is_full = dice.below(20) == 0;
      for (auto i = dice.below(4); i > 0; --i) {
        world.come(sale, 1 + dice.below(80));
      }
      if (dice.below(40) == 0) {
        world.hall->change_pace(sale, static_cast<std::uint32_t>(dice.below(60)),
                                [](result<void> const&) {});
      }
      world.pass(milliseconds{dice.below(10'000)});
      if (dice.below(50) == 0) {
        world.open();
      }
      for (auto who = 1U; who <= 80; ++who) {
        auto const found = world.hall->find(sale, account_id{who});
        if (found && found->let_in_at) {
          auto const known = let_in.try_emplace(found->place, *found->let_in_at).first->second;
          ASSERT_EQ(known, *found->let_in_at) << "seed " << seed;
        }
      }
    }
    auto last = instant{};
    for (auto const& [place, at] : let_in) {
      ASSERT_LE(last, at) << "seed " << seed << ": place " << place << " was overtaken";
      last = at;
    }
    auto const report = world.check(sale);
    ASSERT_TRUE(report.clean()) << "seed " << seed << "\n" << text_of(report);
    EXPECT_GT(report.let_in, 10U);
  }
}

}  // namespace
}  // namespace chepiao::test
