#include <chrono>
#include <set>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/drivers/driver_assignments.h"
#include "back_office/drivers/no_shows.h"
#include "back_office/records/back_office_db.h"
#include "back_office/records/expired_records.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"

namespace chepiao::driver_records_tests {
namespace {

TEST(driver_assignments, follow_a_service_with_a_new_key_or_a_new_time) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto world = test::small_world{};
  world.add({.number = "C1", .stops = {"Aton", "Bton"}, .classes = {{.code = "seat", .seats = 9}}});
  world.finish();
  auto& run = world.schedule.services.front();
  auto const today = world.schedule.today(test::manual_clock{}.now());
  auto const dora = account_id{7};
  assign_drivers(records, run, today, {.every_day = std::vector{dora}, .this_day = {}}, today);
  auto const days_driven = [&] {
    return departures_of_driver(records, world.schedule, dora, today, today + 2).size();
  };

  auto const key = run.key;
  run.key = "imported-anew";
  EXPECT_EQ(days_driven(), 3U);
  run.calls.front().departs_s += 60;
  EXPECT_EQ(days_driven(), 0U) << "another service of the line";
  run.key = key;
  EXPECT_EQ(days_driven(), 3U);
}

TEST(driver_no_shows, expire_with_their_orders) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto random = test::seeded_rng{1};
  auto const cutoff = test::manual_clock{}.now();
  auto const tickets = std::vector<ticket_id>{
      {random.next_order_id(cutoff - std::chrono::hours{1}), 0}, {random.next_order_id(cutoff), 1}};
  for (auto const& each : tickets) {
    set_no_show(records, each, true);
    set_no_show(records, each, true);
  }
  EXPECT_EQ(delete_expired_order_records(records, {.cutoff = cutoff, .limit = 9}).deleted, 1);
  EXPECT_EQ(no_shows_among(records, tickets), std::set{to_text(tickets[1])});
  EXPECT_TRUE(no_shows_among(records, {}).empty());
}

}  // namespace
}  // namespace chepiao::driver_records_tests
