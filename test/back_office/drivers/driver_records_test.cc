#include <chrono>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "back_office/drivers/driver_assignments.h"
#include "back_office/drivers/no_shows.h"
#include "back_office/drivers/refused_check_ins.h"
#include "back_office/records/back_office_db.h"
#include "back_office/records/expired_records.h"
#include "catalog/timetable/call_times.h"
#include "platform/db/values.h"
#include "test/support/manual_clock.h"
#include "test/support/seeded_rng.h"
#include "test/support/small_world.h"
#include "test/support/temporary_folder.h"

namespace chepiao::driver_records_tests {
namespace {

// Earlier releases stored a service's timing, to find it again under another key.
void store_timing(back_office_db& records, service const& run) {
  auto const timing = fmt::format("{} {} {} {}", std::to_underlying(run.calls.front().at),
                                  std::to_underlying(run.calls.back().at),
                                  departure_s(run.calls.front()), run.numbers.front());
  records.write([&](sql::connection& db) {
    run_once(db, "UPDATE driver_assignments SET timing = ? WHERE service = ?", timing, run.key);
  });
}

TEST(driver_assignments, follow_a_service_with_a_new_key_or_a_new_time) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto world = test::small_world{};
  world.add({.number = "C1", .stops = {"Aton", "Bton"}, .classes = {{.code = "seat", .seats = 9}}});
  world.finish();
  auto& run = world.schedule.services.front();
  auto const today = world.schedule.today(test::manual_clock{}.now());
  auto const dora = account_id{7};
  assign_drivers(records, world.schedule, run, today,
                 {.every_day = std::vector{dora}, .this_day = {}}, test::manual_clock{}.now());
  auto const days_driven = [&] {
    return departures_of_driver(records, world.schedule, dora, today, today + 2).size();
  };

  auto const key = run.key;
  run.key = "imported-anew";
  EXPECT_EQ(days_driven(), 0U) << "an import has found that it is another service";
  run.lasting_key = key;
  EXPECT_EQ(days_driven(), 3U);

  run.key = std::exchange(run.lasting_key, {});
  store_timing(records, run);
  run.key = "imported-anew";
  EXPECT_EQ(days_driven(), 3U);
  run.calls.front().departs_s += 60;
  EXPECT_EQ(days_driven(), 0U) << "another service of the line";
  run.key = key;
  EXPECT_EQ(days_driven(), 3U);
}

TEST(driver_assignments, keep_a_relief_bus_apart) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto world = test::small_world{};
  for (auto const* const number : {"C1", "C2"}) {
    world.add({.number = number, .stops = {"Aton", "Bton"}, .classes = {{"seat", 9}}});
  }
  world.finish();
  auto& runs = world.schedule.services;
  runs[1].numbers = runs[0].numbers;
  auto const now = test::manual_clock{}.now();
  auto const today = world.schedule.today(now);
  auto const assign = [&](service const& run, account_id driver) {
    assign_drivers(records, world.schedule, run, today, {std::vector{driver}, {}}, now);
  };
  assign(runs[0], account_id{7});
  EXPECT_TRUE(drivers_of(records, world.schedule, runs[1], today).every_day.empty());
  assign(runs[1], account_id{8});
  EXPECT_TRUE(drivers_of(records, world.schedule, runs[0], today).includes(account_id{7}));
  assign(runs[0], account_id{9});
  EXPECT_TRUE(was_assigned_at(records, runs[0], today, account_id{7}, now));
  EXPECT_FALSE(was_assigned_at(records, runs[1], today, account_id{7}, now));
}

TEST(driver_assignments, of_earlier_releases_follow_renumbered_weekday_and_weekend_trips) {
  auto const folder = test::temporary_folder{};
  auto records = back_office_db{folder.path()};
  auto world = test::small_world{};
  for (auto const* const number : {"C1", "C2"}) {
    world.add({.number = number, .stops = {"Aton", "Bton"}, .classes = {{"seat", 9}}});
  }
  world.finish();
  auto const now = test::manual_clock{}.now();
  auto& schedule = world.schedule;
  auto const today = schedule.today(now);
  schedule.calendars = {{0x1F, today, today + 30, {}, {}}, {0x60, today, today + 30, {}, {}}};
  auto& runs = schedule.services;
  runs[1].numbers = runs[0].numbers;
  runs[0].days = 0;
  runs[1].days = 1;
  auto const dora = account_id{7};
  for (auto& run : runs) {
    assign_drivers(records, schedule, run, today, {std::vector{dora}, {}}, now);
    store_timing(records, run);
    run.key.insert(0, "new-");
  }
  EXPECT_EQ(departures_of_driver(records, schedule, dora, today, today + 6).size(), 7U);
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
    record_refused_check_in(records, {}, {each, account_id{7}, cutoff - seconds{1}});
  }
  EXPECT_EQ(delete_expired_order_records(records, {.cutoff = cutoff, .limit = 9}).deleted, 2);
  EXPECT_EQ(refused_check_ins_of(records, departure_id{}).size(), 1U);
  EXPECT_EQ(no_shows_among(records, tickets), std::set{to_text(tickets[1])});
  EXPECT_TRUE(no_shows_among(records, {}).empty());
}

}  // namespace
}  // namespace chepiao::driver_records_tests
