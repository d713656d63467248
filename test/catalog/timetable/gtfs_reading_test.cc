#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/catalog/timetable/gtfs_import_fixture.h"

namespace chepiao::gtfs_reading_test {
namespace {

using test::gtfs_import;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class gtfs_reading : public gtfs_import {
 protected:
  // Train 100 has these rows from line 4 on. Train 200 is always usable.
  void put_calls(std::string const& rows) {
    put("trips.txt",
        "route_id,service_id,trip_id,trip_short_name\nR1,daily,t1,100\nR1,daily,t2,200\n");
    put("stop_times.txt",
        "trip_id,arrival_time,departure_time,stop_id,stop_sequence,pickup_type,drop_off_type\n"
        "t2,18:00,18:00,A,1\nt2,19:00,19:00,C,2\n" +
            rows);
  }

  // Trips t1, t2 ... with the same calls.
  void put_trips(std::string const& trips, int count) {
    put("trips.txt", trips);
    auto calls = std::string{"trip_id,arrival_time,departure_time,stop_id,stop_sequence\n"};
    for (auto i = 1; i <= count; ++i) {
      calls += fmt::format("t{0},8:00,8:00,A,1\nt{0},9:00,9:00,C,2\n", i);
    }
    put("stop_times.txt", calls);
    put("calendar_dates.txt", "service_id,date,exception_type\nmo,20261123,1\ntu,20261124,1\n");
  }

  static std::vector<std::string> numbers(timetable const& schedule) {
    auto all = std::vector<std::string>{};
    for (auto const& each : schedule.services) {
      all.push_back(fmt::format("{}", fmt::join(each.numbers, "/")));
    }
    return all;
  }
};

TEST_F(gtfs_reading, takes_calls_as_spreadsheets_write_them) {
  put_calls("t1,8:00:00 AM,8:00:00 AM,A,1.0\nt1,９：００,9:05,B,2.0,1.0,0.0\nt1,1:00 PM,,C,3.0\n");
  auto const made = import();
  EXPECT_THAT(found(made.report), IsEmpty());
  auto const& train = by_number(made.schedule, "100");
  EXPECT_THAT(times(train), ElementsAre("- 480", "540 545", "780 -"));
  EXPECT_FALSE(train.calls[1].boards);
  EXPECT_TRUE(train.calls[1].alights);
}

TEST_F(gtfs_reading, takes_calendars_as_spreadsheets_write_them) {
  put("calendar.txt",
      "Service_ID,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday,Sunday,Start_Date,End_Date\n"
      "daily,1.0,1.0,1.0,1.0,1.0,0.0,0.0,2026/1/1,2026/12/31\n");
  put("calendar_dates.txt", "service_id,date,exception_type\ndaily,2026/11/23,2.0\n");
  auto const made = import();
  EXPECT_THAT(found(made.report), IsEmpty());
  EXPECT_EQ(made.report.departures, 9U);
}

TEST_F(gtfs_reading, finds_ids_that_a_data_frame_wrote_as_decimals) {
  put("stops.txt",
      "stop_id,stop_name,parent_station\n7,Ahausen,\nA,Track 1,7.0\nB,Bedorf,\nC,Celle,\n");
  put("trips.txt", "route_id,service_id,trip_id,trip_short_name\nR1,daily,t1,100.0\n");
  auto const made = import();
  EXPECT_THAT(found(made.report), IsEmpty());
  EXPECT_THAT(numbers(made.schedule), ElementsAre("100"));
  EXPECT_EQ(made.schedule.find(made.schedule.services[0].calls[0].at)->name, "Ahausen");
}

TEST_F(gtfs_reading, leaves_out_a_trip_whose_stop_has_a_wrong_trip_id) {
  for (std::string const id : {"", "tl"}) {
    put_calls("t1,8:00,8:00,A,1\n" + id + ",9:00,9:05,B,2\nt1,10:00,10:00,C,3\n");
    EXPECT_THAT(numbers(import().schedule), ElementsAre("200")) << id;
  }
}

TEST_F(gtfs_reading, keeps_a_trip_whose_rows_alternate_with_those_of_an_unknown_one) {
  put_calls(
      "t1,8:00,8:00,A,1\nx,8:30,8:30,A,1\nt1,9:00,9:05,B,2\nx,9:30,9:30,B,2\nt1,10:00,,C,3\n");
  EXPECT_THAT(numbers(import().schedule), ElementsAre("100", "200"));
}

TEST_F(gtfs_reading, notes_a_removal_for_a_service_that_does_not_exist) {
  put("calendar_dates.txt", "service_id,date,exception_type\ndayly,20261123,2\n");
  EXPECT_THAT(listed(import().report.notes),
              testing::Contains("calendar_dates.txt:2 orphan_service"));
}

TEST_F(gtfs_reading, takes_transfers_without_a_type_as_recommended) {
  put("transfers.txt", "from_stop_id,to_stop_id\nA,B\n");
  auto const made = import();
  EXPECT_THAT(found(made.report), IsEmpty());
  EXPECT_NE(made.schedule.transfers, nullptr);
}

TEST_F(gtfs_reading, leaves_out_a_trip_that_loses_a_stop) {
  auto const rows =
      std::map<std::string, std::string>{{"t1,nine,9:05,B,2", "bad_time"},
                                         {"t1,9:00,25:99:00,B,2", "bad_time"},
                                         {"t1,9:00,9:05,X,2", "orphan_stop"},
                                         {"t1,9:00", "orphan_stop"},
                                         {"t1,9:00,9:05,B,two", "bad_stop_sequence"},
                                         {"t1,9:00,9:05,B,2,no", "bad_pickup_type"},
                                         {"t1,9:00,9:05,B,2,0,4", "bad_drop_off_type"},
                                         {"t1,9:00,9:05,B,2,0,0,more", "malformed_row"},
                                         {"t1,,,B,4", "time_missing_at_end"},
                                         {"t1,,,B,0", "time_missing_at_end"}};
  for (auto const& [row, reason] : rows) {
    put_calls("t1,8:00,8:00,A,1\n" + row + "\nt1,10:00,10:00,C,3\n");
    auto const made = import();
    EXPECT_THAT(numbers(made.schedule), ElementsAre("200")) << row;
    ASSERT_THAT(found(made.report),
                ElementsAre("stop_times.txt:5 " + reason, "trips.txt:2 incomplete_service",
                            "stop_times.txt:4 call_of_dropped_trip",
                            "stop_times.txt:6 call_of_dropped_trip"))
        << row;
    EXPECT_THAT(made.report.findings[1].detail, HasSubstr("stop_times.txt:5"));
  }
}

TEST_F(gtfs_reading, leaves_out_trips_whose_cancelled_day_is_unreadable) {
  put_trips("route_id,service_id,trip_id,trip_short_name\nR1,daily,t1,100\nR1,mo,t2,200\n", 2);
  put("calendar_dates.txt", "service_id,date,exception_type\nmo,20261123,1\ndaily,01/12/2026,2\n");
  auto const made = import();
  EXPECT_THAT(numbers(made.schedule), ElementsAre("200"));
  EXPECT_THAT(found(made.report), testing::IsSupersetOf({"calendar_dates.txt:3 bad_date",
                                                         "trips.txt:2 incomplete_service"}));
}

TEST_F(gtfs_reading, does_not_run_the_pattern_of_a_trip_whose_frequency_is_unreadable) {
  put_calls("t1,0:00,0:00,A,1\nt1,1:00,1:00,C,2\n");
  put("frequencies.txt", "trip_id,start_time,end_time,headway_secs\nt1,6:00,9:00,hourly\n");
  EXPECT_THAT(numbers(import().schedule), ElementsAre("200"));
}

TEST_F(gtfs_reading, reports_every_value_that_it_replaces) {
  put("agency.txt",
      "agency_id,agency_name,agency_timezone\nNR,North,Europe/Berlin\nSR,South,CET\n");
  put("routes.txt", "route_id,agency_id,route_type\nR1,,2\nR2,SR,bus\n");
  put("stops.txt", "stop_id,stop_name,stop_lat,stop_lon\nA,Ahausen,north,10\nB,Bedorf\nC,Celle\n");
  put("calendar.txt",
      "service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date\n"
      "daily,1,1,1,1,1,,,20260101,20591231\nodd,x,0,0,0,0,0,0,20260101,20591231\n");
  put("calendar_dates.txt", "service_id,date,exception_type\ndaily,20261123,2\ndaily,20261123,1\n");
  EXPECT_THAT(
      found(import().report),
      ElementsAre("routes.txt:2 agency_missing", "routes.txt:3 bad_route_type",
                  "calendar.txt:2 weekday_missing", "calendar.txt:3 bad_weekday",
                  "calendar_dates.txt:2 conflicting_exception", "stops.txt:2 bad_position"));
}

TEST_F(gtfs_reading, ignores_harmless_rows_and_empty_optional_files) {
  put("stops.txt", "stop_id,stop_name\nA,Ahausen\nB,Bedorf\nC,Celle\nA,Ahausen\n");
  put("stop_times.txt",
      "trip_id,arrival_time,departure_time,stop_id,stop_sequence,location_id,"
      "start_pickup_drop_off_window\nt1,8:00,8:00,A,1\nt1,,,,2,area,8:00\nt1,9:00,9:00,B,3\n"
      "t1,10:00,10:00,C,4\n");
  for (auto const* name : {"calendar_dates.txt", "frequencies.txt", "translations.txt",
                           "feed_info.txt", "transfers.txt", "fare_attributes.txt"}) {
    put(name, "");
  }
  auto const made = import();
  EXPECT_THAT(found(made.report), IsEmpty());
  EXPECT_THAT(listed(made.report.ignored_rows),
              ElementsAre("stops.txt:5 duplicate_row", "stop_times.txt:3 on_demand_call"));
  EXPECT_THAT(listed(made.report.notes), ElementsAre("agency.txt:0 currency_assumed"));
}

TEST_F(gtfs_reading, names_misspelt_columns_and_files_but_not_known_unused_ones) {
  put("stops.txt",
      "stop_id,stop_name,parent_staton,wheelchair_boarding,platform_name\n"
      "A,Ahausen,X,1,1\nB,Bedorf\nC,Celle\n");
  put("calendar_date.txt", "service_id,date,exception_type\ndaily,20261123,2\n");
  put("pathways.txt", "pathway_id\np\n");
  put("directions.txt", "route_id\nR1\n");
  put("fare_attributes.txt", "fare_id,price,currency_type\nf,1,EUR\n");
  auto const notes = import().report.notes;
  ASSERT_EQ(notes.size(), 2U);
  EXPECT_EQ(notes[0].reason, "unknown_column");
  EXPECT_THAT(notes[0].detail, HasSubstr("parent_station"));
  EXPECT_EQ(notes[1].file, "calendar_date.txt");
  EXPECT_THAT(notes[1].detail, HasSubstr("calendar_dates.txt"));
}

TEST_F(gtfs_reading, finds_a_table_in_another_case_or_format_and_prefers_the_standard_name) {
  std::filesystem::remove(feed_.path() / "stops.txt");
  put("Stops.csv", "stop_id,stop_name\nA,Aue\nB,Bedorf\nC,Celle\nD,Unused\n");
  put("trips.xlsx", "an older draft");
  auto const made = import();
  EXPECT_EQ(made.schedule.stations[0].name, "Aue");
  EXPECT_EQ(made.report.stops, 4U);
  EXPECT_THAT(listed(made.report.ignored_rows), ElementsAre("Stops.csv:5 stop_without_calls"));
  EXPECT_THAT(listed(made.report.notes), testing::Contains("trips.xlsx:0 file_not_used"));
}

TEST_F(gtfs_reading, says_why_nothing_is_usable) {
  put("stop_times.txt",
      "trip_id,arrival_time,departure_time,stop_id,stop_sequence\nt1,8:00,8:00,A,1\nt1,noon,,C,"
      "2\n");
  EXPECT_THAT([&] { import(); },
              testing::ThrowsMessage<unusable_feed>(HasSubstr("stop_times.txt:3: bad_time")));
}

TEST_F(gtfs_reading, notes_a_feed_that_has_expired) {
  put("calendar.txt",
      "service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date\n"
      "daily,1,1,1,1,1,1,1,20250101,20251231\n");
  EXPECT_THAT(listed(import().report.notes), testing::Contains("calendar.txt:0 feed_expired"));
}

TEST_F(gtfs_reading, takes_train_numbers_from_headsigns_and_keeps_them_apart) {
  put_trips(
      "route_id,service_id,trip_id,trip_headsign,trip_short_name\n"
      "R1,mo,t1,860123\nR1,tu,t2,IC 91\nR1,daily,t3,77,300\n",
      3);
  auto const made = import();
  EXPECT_THAT(numbers(made.schedule), ElementsAre("860123", "IC 91", "300"));
  EXPECT_FALSE(made.schedule.services[0].number_assumed);
  EXPECT_THAT(listed(made.report.notes), testing::Contains("trips.txt:0 number_from_headsign"));
}

TEST_F(gtfs_reading, takes_no_line_or_destination_for_a_train_number) {
  put("routes.txt", "route_id,route_short_name,route_type\nR1,S1,2\n");
  put_trips(
      "route_id,service_id,trip_id,trip_headsign\n"
      "R1,daily,t1,S 1\nR1,daily,t2,T2\nR1,daily,t3,T2\n",
      3);
  EXPECT_THAT(numbers(import().schedule), ElementsAre("S1 t1", "S1 t2", "S1 t3"));
}

TEST_F(gtfs_reading, does_not_merge_trips_of_two_routes) {
  put_trips("route_id,service_id,trip_id,trip_short_name\nR1,mo,t1,100\nB1,tu,t2,100\n", 2);
  auto const made = import();
  ASSERT_EQ(made.schedule.services.size(), 2U);
  EXPECT_EQ(made.schedule.services[1].route, "B1");
}

}  // namespace
}  // namespace chepiao::gtfs_reading_test
