#include "bench/sale_start.h"

#include <gtest/gtest.h>

namespace chepiao::bench {
namespace {

// The command `./dev bench sale-start` plays it with 100,000 people.
TEST(sale_start, leaves_the_seats_to_people) {
  auto run = sale_start_run{};
  run.people = 4'000;
  run.seats = 120;
  run.dealers = 4;
  run.old_accounts = 80;
  run.new_accounts = 720;
  run.at_once = 20;
  run.per_minute = 60;
  auto const day = play_sale_start(run);
  EXPECT_EQ(day.sold_to_people + day.sold_to_programs, run.seats);
  EXPECT_GE(day.share_of_fair(run), 0.95);
  EXPECT_LE(day.people_slowed, run.people / 100);
  EXPECT_GT(day.tricks, 10'000U);
  EXPECT_EQ(day.tricks_that_worked, 0U);
  EXPECT_EQ(day.findings, std::vector<std::string>{});
  EXPECT_EQ(play_sale_start(run).record, day.record) << "the same seed, the same sale";
}

}  // namespace
}  // namespace chepiao::bench
