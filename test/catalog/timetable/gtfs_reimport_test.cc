#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/catalog/timetable/gtfs_import_fixture.h"

namespace chepiao::gtfs_reimport_test {
namespace {

using test::gtfs_import;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

using gtfs_reimport = gtfs_import;

departure_id first_service_on(std::string_view day) {
  return {service_id{0}, *parse_service_day(day)};
}

TEST_F(gtfs_reimport, keeps_sold_days_in_the_service_that_they_were_merged_into) {
  put("calendar_dates.txt", "service_id,date,exception_type\nmo,20261123,1\ntu,20261124,1\n");
  put("stop_times.txt",
      "trip_id,arrival_time,departure_time,stop_id,stop_sequence\n"
      "t1,8:00,8:00,A,1\nt1,9:00,9:00,C,2\nt2,8:00,8:00,A,1\nt2,9:00,9:00,C,2\n");
  // Release 0.1.0 did not read headsigns.
  put("trips.txt", "route_id,service_id,trip_id\nR1,mo,t1\nR1,tu,t2\n");
  auto const before = import().schedule;
  ASSERT_EQ(before.services.size(), 1U);
  put("trips.txt", "route_id,service_id,trip_id,trip_headsign\nR1,mo,t1,11\nR1,tu,t2,13\n");

  auto const tuesday = first_service_on("2026-11-24");
  auto const kept = import(&before, {.departures = {tuesday}});
  EXPECT_TRUE(kept.schedule.runs(tuesday));
  ASSERT_EQ(kept.schedule.services.size(), 1U);
  EXPECT_THAT(kept.schedule.services[0].numbers, ElementsAre("11", "13"));
  EXPECT_THAT(found(kept.report), ElementsAre("trips.txt:3 kept_as_sold"));

  auto const monday = first_service_on("2026-11-23");
  auto const split = import(&before, {.departures = {monday}});
  EXPECT_TRUE(split.schedule.runs(monday));
  EXPECT_EQ(split.schedule.services.size(), 2U);
  EXPECT_THAT(found(split.report), IsEmpty());
}

TEST_F(gtfs_reimport, keeps_an_incomplete_trip_only_as_it_was_sold) {
  auto const calls = std::string{
      "trip_id,arrival_time,departure_time,stop_id,stop_sequence\n"
      "t1,8:00,8:00,A,1\nt1,10:00,10:00,C,3\n"};
  auto const sold = sold_departures{.departures = {first_service_on("2026-11-23")}};
  auto const with_three_stops = import().schedule;
  // Release 0.1.0 dropped the row and sold the rest of the trip.
  put("stop_times.txt", calls);
  auto const before = import().schedule;
  put("stop_times.txt", calls + "t1,9:00,9:00,X,2\n");

  auto const kept = import(&before, sold);
  EXPECT_EQ(kept.schedule.layout_hash(kept.schedule.services[0]),
            before.layout_hash(before.services[0]));
  EXPECT_THAT(found(kept.report),
              ElementsAre("stop_times.txt:4 orphan_stop", "trips.txt:2 kept_as_sold"));
  EXPECT_THROW(import(&before), unusable_feed);
  EXPECT_THROW(import(&with_three_stops, sold), unusable_feed);
}

TEST_F(gtfs_reimport, keeps_a_key_that_was_garbled) {
  put("routes.txt", "route_id,route_type\nR1,2\n");
  put("agency.txt", "agency_name,agency_timezone\nS\uFFFDdbahn,Europe/Berlin\n");
  auto const before = import().schedule;
  put("agency.txt", "agency_name,agency_timezone\nSüdbahn,Europe/Berlin\n");
  auto const after = import(&before).schedule;
  ASSERT_EQ(after.services.size(), 1U);
  EXPECT_EQ(after.services[0].key, before.services[0].key);
  EXPECT_EQ(after.name, "Südbahn");
}

TEST_F(gtfs_reimport, corrects_an_assumed_currency_only_while_nothing_is_sold) {
  put("agency.txt", "agency_id,agency_name,agency_timezone\nNR,North,Asia/Chongqing\n");
  auto before = import().schedule;
  before.money = currency{{'U', 'S', 'D'}};
  auto sold =
      sold_departures{.departures = {first_service_on("2026-11-23")}, .at_assumed_fares = true};
  EXPECT_EQ(import(&before).schedule.money.text(), "CNY");
  auto const kept = import(&before, sold);
  EXPECT_EQ(kept.schedule.money.text(), "USD");
  EXPECT_THAT(listed(kept.report.notes), ElementsAre("agency.txt:0 currency_kept"));

  put("fare_products.txt", "fare_product_id,amount,currency\np,5,HKD\n");
  EXPECT_EQ(import(&before, sold).schedule.money.text(), "USD");
  sold.at_assumed_fares = false;
  auto const changed = import(&before, sold);
  EXPECT_EQ(changed.schedule.money.text(), "HKD");
  EXPECT_THAT(listed(changed.report.notes), Contains("agency.txt:0 currency_changed"));
}

}  // namespace
}  // namespace chepiao::gtfs_reimport_test
