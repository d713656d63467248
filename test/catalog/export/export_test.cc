#include <string>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/bundle_import/import_bundle.h"
#include "catalog/export/gtfs_export.h"
#include "catalog/export/native_export.h"
#include "catalog/fare/gtfs_fare_upgrade.h"
#include "catalog/fare/rulebook_reader.h"
#include "catalog/feed/finding_text.h"
#include "test/catalog/export/same_bundle.h"
#include "test/catalog/timetable/inline_feed.h"
#include "test/catalog/timetable/shared_data.h"

namespace chepiao::test {
namespace {

using testing::HasSubstr;
using testing::Not;

auto const kToday = *parse_service_day("2026-11-22");

// Two zones, platforms, merged trips, a block, every kind of transfer rule, Fares v2, and names
// that a spreadsheet would run or the native format would split.
constexpr auto kRichFeed = R"(# agency.txt
agency_id,agency_name,agency_url,agency_timezone
N,"North ""Rail""",https://north.example,Europe/London
E,East,https://east.example,Asia/Kuwait
# routes.txt
route_id,agency_id,route_short_name,route_type,network_id
R,N,"A – B/C, fast",2,rail
=X,E,@bus,3,
# stops.txt
stop_id,stop_name,stop_lat,stop_lon,parent_station
A,=SUM(1),51.5,-0.125,
A1,Platform 1,51.5,-0.125,A
-B,'s-Bosch,52.0000001,0.00001,
C,'=C,-33.9,151.2,
U,Unserved,1,1,
# translations.txt
table_name,field_name,language,translation,record_id
stops,stop_name,en,+Aye,A
stops,stop_name,fr,A|a\b,A
stops,stop_name,zh,甲,A
# calendar.txt
service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date
week,1,1,1,1,1,0,0,20260101,20271231
end,0,0,0,0,0,1,1,20260101,20271231
all,1,1,1,1,1,1,1,20260101,20271231
none,0,0,0,0,0,0,0,20260101,20271231
# calendar_dates.txt
service_id,date,exception_type
week,20261224,2
week,20261225,2
once,20261201,1
# trips.txt
route_id,service_id,trip_id,trip_short_name,block_id
R,week,t1,,b
R,end,t2,,
R,once,t3,3,b
R,all,t4,4,b
R,none,t5,5,
=X,all,t6,6,
R,all,t7,7,
# stop_times.txt
trip_id,arrival_time,departure_time,stop_id,stop_sequence,pickup_type,drop_off_type
t1,8:00:00,8:00:00,A1,1,,
t1,9:00:30,9:05:00,-B,2,,
t2,8:00:00,8:00:00,A,1,,
t2,9:00:30,9:05:00,-B,2,,
t3,9:10:00,9:10:00,-B,1,,
t3,9:40:00,9:40:00,C,2,,
t4,9:20:00,9:20:00,-B,1,,
t4,20:00:00,20:00:00,A,2,1,
t4,25:00:00,25:00:00,C,3,,
t5,9:00:00,9:00:00,A,1,,
t5,10:00:00,10:00:00,C,2,,
t6,1:00:00,1:00:00,C,1,,
t6,4:00:00,4:00:00,A,2,,
t7,2:00:00,2:00:00,C,1,,
t7,3:00:00,3:00:00,A,2,,
# transfers.txt
from_stop_id,to_stop_id,from_route_id,to_trip_id,from_trip_id,transfer_type,min_transfer_time
A,A,,,,2,300
A1,C,,,,3,
-B,-B,R,t4,,1,
C,A,,,,0,
,,,t7,t4,4,
# areas.txt
area_id
-1
two
empty
# stop_areas.txt
area_id,stop_id
-1,A
two,-B
empty,U
# timeframes.txt
timeframe_group_id,start_time,end_time,service_id
peak,07:00:00,08:30:30,week
# fare_products.txt
fare_product_id,amount,currency
low,1.250,KWD
high,4,KWD
gift,0,KWD
back,-0.5,KWD
# fare_leg_rules.txt
leg_group_id,network_id,from_area_id,to_area_id,from_timeframe_group_id,fare_product_id
g,rail,-1,two,,high
g,rail,-1,two,peak,low
,rail,two,,,gift
,rail,empty,-1,,low
,,,-1,,high
# fare_transfer_rules.txt
from_leg_group_id,to_leg_group_id,transfer_count,fare_transfer_type,fare_product_id
g,g,1,1,back
# fare_leg_join_rules.txt
from_network_id,to_network_id,from_stop_id,to_stop_id
rail,rail,,
rail,rail,A1,-B
)";

constexpr auto kRichLine = R"(# network.toml
name = "Line"
currency = "CNY"
zone = "Asia/Shanghai"
# stations.csv
code,name,name_en,pinyin,city
A,甲,Jia,jia,城
B,乙,,yi,城
C,丙,,bing,
# services.csv
key,numbers,kind,formation,days,calendar
G1,G1/G2,G,own,,always
G3,G3,G,own,+2026-11-23..2026-11-25
K1,K1,K,25G,67 -2026-11-28,@K1
# calendars.csv
name,days
always,daily
@K1,67
unused,1
# stops.csv
key,sequence,station,arrive,depart,km
G1,1,A,,08:00,0
G1,2,B,09:00,09:02,120.5
G1,3,C,10:00,,300
G3,1,C,,08:00,10
G3,2,A,10:00,,5
K1,1,A,,20:00,0
K1,2,C,30:00,,410
# formations.toml
extends = "built-in"
[[class]]
code = "lounge"
zh = "观光"
en = "Lounge"
standing_percent = 5
[[coach]]
type = "MIX"
blocks = [{ class = "lounge", letters = "A-F", rows = 3, missing = ["2A"] },
  { class = "second", letters = "ABC-DF", first_row = 4, rows = 2, labels = "number" }]
[[formation]]
name = "own"
coaches = ["MIX", "MIX"]
numbers = ["A", "B"]
# fares.csv
kind,from,to,class,amount
G,A,B,second,5500
,C,A,lounge,9900
# areas.csv
station,area
A,x
B,y
C,z
# area_fares.csv
from,to,class,type,amount,through,priority
x,z,lounge,,30000,x|y|z,-1
,,lounge,child,free,,
# rates.csv
kind,class,minor_per_1000_km,minimum
,second,46000,500
# passengers.csv
type,percent
disabled,33
# fares.toml
rounding_step = 10
[[band_table]]
kinds = ["K"]
class = "hard_sleeper"
berth = "upper"
minor_per_1000_km = 5861
sections = [{ to_km = 500, width_km = 20 }]
parts = { seat = 100, fast = 40, sleeper = 130 }
[executed]
rounding = { step = 50, mode = "up" }
cap_percent = 115
[[multiplier]]
group = "season"
permille = 1100
on = "public"
numbers = ["G#"]
travel = [{ from = 2026-11-23, until = 2026-11-26 }]
weekdays = "124"
departs = { from = "06:00", until = "09:00" }
[[multiplier]]
group = "demand"
permille = 1300
classes = ["second"]
days_ahead = { until = 3 }
load_permille = { from = 400 }
[[passenger_rule]]
type = "student"
valid_from = 2026-11-20
valid_until = 2026-11-25
base = "executed"
parts = { seat = 50, fast = 75 }
floor_percent = 40
)";

imported_bundle read(feed_format format,
                     std::filesystem::path const& source,
                     catalog_bundle const* base = nullptr) {
  return import_bundle(
      {.format = format, .source = source, .now = instant{} + std::chrono::days{kToday.days}},
      base);
}

// Through a zip archive. Nothing in an export may be worth a finding.
catalog_bundle exported_and_imported(catalog_bundle const& bundle, catalog_bundle const* base) {
  auto const folder = temporary_folder{};
  write_export(export_native(bundle), folder.path() / "export.zip");
  EXPECT_EQ(detect_format(folder.path() / "export.zip"), feed_format::native);
  auto again = read(feed_format::native, folder.path() / "export.zip", base);
  for (auto const* const list : {&again.report.findings, &again.report.notes}) {
    EXPECT_TRUE(list->empty()) << finding_text(list->front());
  }
  return std::move(again.bundle);
}

std::uint64_t expect_round_trip(catalog_bundle const& bundle, int days) {
  auto const over_itself = exported_and_imported(bundle, &bundle);
  expect_same_bundle(bundle, over_itself, kToday, 1);
  EXPECT_TRUE(std::ranges::equal(bundle.schedule->services, over_itself.schedule->services, {},
                                 &service::key, &service::key));
  return expect_same_bundle(bundle, exported_and_imported(bundle, nullptr), kToday, days);
}

std::string text_of(export_files const& files, std::string_view name) {
  auto const found = std::ranges::find(files, name, &export_file::name);
  return found == files.end() ? "absent" : found->text;
}

TEST(native_export, round_trips_all_that_a_gtfs_feed_can_hold) {
  auto const feed = read(feed_format::gtfs, inline_feed{kRichFeed}.path());
  ASSERT_EQ(feed.report.rejected, 0U) << finding_text(feed.report.findings.front());
  EXPECT_GT(expect_round_trip(feed.bundle, 7), 0U);
  auto const again = exported_and_imported(feed.bundle, nullptr);
  auto prices = *again.prices;
  EXPECT_FALSE(upgrade_gtfs_fares(prices, *again.schedule));
  ASSERT_EQ(prices.areas.transfers.size(), 1U);
  EXPECT_EQ(prices.areas.transfers[0].amount, minor_units{-500});
  EXPECT_EQ(prices.areas.transfers[0].costs, transfer_fare::sum::both_and_transfer);
  ASSERT_EQ(prices.areas.joins.size(), 2U);
  EXPECT_FALSE(prices.areas.joins[0].stations);
  EXPECT_EQ(prices.areas.joins[1].stations.value().second, again.schedule->station_by_code("-B"));
}

TEST(native_export, round_trips_every_kind_of_native_fare_and_the_demo) {
  auto const line = read(feed_format::native, inline_feed{kRichLine}.path());
  ASSERT_EQ(line.report.rejected, 0U) << finding_text(line.report.findings.front());
  EXPECT_GT(expect_round_trip(line.bundle, 15), 0U);
  auto const demo = read(feed_format::native, std::filesystem::path{CHEPIAO_SOURCE_DIR} / "demo");
  EXPECT_GT(expect_round_trip(demo.bundle, 1), 10'000U);
}

TEST(native_export, round_trips_passenger_types_and_products_which_other_feeds_keep) {
  auto const feed = inline_feed{kRichLine};
  feed.put("passengers.csv",
           "type,percent,name_en,age_min,proof_en,needs_companion,trips_per_year\n"
           "child,40,Kid,,,0,\nsenior,70,=Senior,65,\"ID, with photo\",1,4\n");
  feed.put("products.toml", "[[product]]\ncode = \"saver\"\npassenger_types = [\"senior\"]\n");
  auto const bundle = read(feed_format::native, feed.path()).bundle;
  ASSERT_EQ(bundle.prices->categories.size(), 2U);
  // The GTFS feed is in another currency, so it replaces all prices.
  for (auto const& next :
       {exported_and_imported(bundle, nullptr),
        read(feed_format::gtfs, inline_feed{kRichFeed}.path(), &bundle).bundle}) {
    EXPECT_EQ(next.prices->categories, bundle.prices->categories);
    EXPECT_THAT(next.products, HasSubstr("saver"));
  }
}

TEST(native_export, needs_no_source_of_the_formations_and_keeps_older_built_in_rules) {
  auto bundle = read(feed_format::native, inline_feed{kRichLine}.path()).bundle;
  bundle.formations.clear();
  auto const older = "# another release\n" + bundle.rules->sources.front();
  auto const texts = std::array<std::string_view, 2>{older, "extends = \"built-in\"\n"};
  bundle.rules = std::make_shared<rulebook const>(rulebook_reader{"test"}.read_again(texts));
  EXPECT_GT(expect_round_trip(bundle, 1), 0U);
}

TEST(native_export, keeps_a_network_without_fares_unpriced) {
  auto bundle = read(feed_format::native, inline_feed{kRichLine}.path()).bundle;
  bundle.prices = std::make_shared<tariff const>();
  EXPECT_EQ(expect_round_trip(bundle, 1), 0U);
}

TEST(native_export, guards_text_that_a_spreadsheet_would_run) {
  auto const files = export_native(read(feed_format::gtfs, inline_feed{kRichFeed}.path()).bundle);
  EXPECT_THAT(text_of(files, "stations.csv"), HasSubstr("\nA,'=SUM(1),'+Aye,"));
  EXPECT_THAT(text_of(files, "stations.csv"), HasSubstr("\n'-B,'s-Bosch,"));
  for (auto const& [name, text] : files) {
    if (name.ends_with(".csv")) {
      EXPECT_THAT(text, Not(testing::ContainsRegex("[,\n]\"?([=+@]|-[^0-9])"))) << name;
    }
  }
}

TEST(native_export, stores_a_file_that_would_look_like_a_zip_bomb) {
  auto bundle = read(feed_format::native, inline_feed{kRichLine}.path()).bundle;
  bundle.quotas = std::string(500'000, '\n');
  EXPECT_EQ(exported_and_imported(bundle, nullptr).quotas.size(), 500'000U);
}

TEST(bundle_import, takes_side_files_in_any_encoding_and_keeps_the_others) {
  auto const feed = inline_feed{kRichFeed};
  auto base = read(feed_format::gtfs, feed.path()).bundle;
  base.quotas = "# kept\n";
  base.settings = "# cleared\n";
  feed.put("selling.toml", "");
  feed.put("invoices.csv", "number,amount\n");
  feed.put("Sale_Times.CSV", std::string_view{"\xFF\xFEs\0,\0\x32\x75\n\0", 10});
  auto const next = read(feed_format::gtfs, feed.path(), &base);
  EXPECT_EQ(next.bundle.quotas, "# kept\n");
  EXPECT_EQ(next.bundle.settings, "");
  EXPECT_EQ(next.bundle.invoice_terms, "");
  EXPECT_EQ(next.bundle.sale_times, "s,甲\n");
  EXPECT_EQ(std::ranges::count(next.report.notes, "unknown_file", &import_report::finding::reason),
            1);
}

TEST(native_import, rejects_bad_rows_of_the_transfer_and_fare_conditions) {
  auto const feed = inline_feed{kRichLine};
  feed.put("transfer_trips.csv", "id,key,platforms\na,G1,1 2\nb,G9,\nc,G1,\nc,K1,\n");
  feed.put("transfer_rules.csv", "from,to,seconds\nA,Q,60\nA,B,86401\nA,B,-\n");
  feed.put("through_trains.csv", "from_id,to_id,from_stop\na,c,\nc,c,4\n");
  feed.put("area_fares.csv", "amount,network,departs_in\n1,n,\n1,,t\n1,,\n");
  auto found = std::string{};
  for (auto const& f : read(feed_format::native, feed.path()).report.findings) {
    found += fmt::format("{}:{} {}\n", f.file, f.line, f.reason);
  }
  EXPECT_EQ(found, R"(services.csv:3 distance_unusable
transfer_trips.csv:2 bad_transfer_value
transfer_trips.csv:3 unknown_service
transfer_trips.csv:5 duplicate_trip
transfer_rules.csv:2 unknown_station
transfer_rules.csv:3 bad_transfer_value
through_trains.csv:2 orphan_trip
through_trains.csv:3 bad_transfer_value
area_fares.csv:2 unknown_network
area_fares.csv:3 unknown_timeframe
)");
}

TEST(gtfs_export, gives_every_departure_the_same_instants_in_one_zone) {
  auto const bundle = read(feed_format::gtfs, inline_feed{kRichFeed}.path()).bundle;
  auto const files = export_gtfs(bundle, {"https://shop.example", "7", kToday});
  auto const folder = temporary_folder{};
  write_export(files, folder.path() / "gtfs.zip");
  auto const again = read(feed_format::gtfs, folder.path() / "gtfs.zip");
  EXPECT_EQ(again.report.rejected + again.report.repaired, 0U);
  auto const calls_in_a_year = [](timetable const& t) {
    auto out = std::vector<std::tuple<instant, instant, std::string, bool, bool>>{};
    for (auto const& s : t.services) {
      for (auto day = kToday + -3; day < kToday + 360; day = day + 1) {
        for (auto i = std::uint16_t{0}; i < s.calls.size() && t.runs({s.id, day}); ++i) {
          auto const departs = t.departs_at(s, day, stop_index{i});
          if (t.today(departs) >= kToday && t.today(departs) < kToday + 355) {
            out.emplace_back(departs, t.arrives_at(s, day, stop_index{i}),
                             t.find(s.calls[i].at)->code, s.calls[i].boards, s.calls[i].alights);
          }
        }
      }
    }
    std::ranges::sort(out);
    return out;
  };
  EXPECT_GT(calls_in_a_year(*bundle.schedule).size(), 3'000U);
  EXPECT_TRUE(calls_in_a_year(*bundle.schedule) == calls_in_a_year(*again.bundle.schedule));
  EXPECT_THAT(text_of(files, "stop_times.txt"), HasSubstr("\ngtfs:E:t6,22:00:00,22:00:00,C,1,"));
  EXPECT_THAT(text_of(files, "stops.txt"), HasSubstr("\nA,'=SUM(1),51.5,-0.125\n"));
  EXPECT_EQ(text_of(files, "fare_attributes.txt"), "absent");
  EXPECT_EQ(text_of(files, "transfers.txt"),
            "from_stop_id,to_stop_id,transfer_type,min_transfer_time,from_route_id,from_trip_id,"
            "to_trip_id\nA,A,2,300,,,\n-B,-B,2,0,R,,gtfs:N:t4\nC,A,0,,,,\n"
            "C,C,4,,,gtfs:N:t4,gtfs:N:t7\n");
}

TEST(gtfs_export, publishes_only_fares_that_all_trains_of_a_route_share) {
  auto const feed = inline_feed{kRichLine};
  feed.put("fares.toml", "");
  feed.put("services.csv", "key,numbers,kind,formation,days\nG1,G1,G,own,daily\nK1,G9,G,own,1\n");
  feed.put("transfer_times.csv", "from,to,minutes\nA,B,5\nA,B,-\n");
  auto const files = export_gtfs(read(feed_format::native, feed.path()).bundle, {"", "1", kToday});
  EXPECT_EQ(text_of(files, "fare_rules.txt"),
            "fare_id,route_id,origin_id,destination_id\nfare5500,G,A,B\nfare8250,G,B,C\n");
  EXPECT_THAT(text_of(files, "fare_attributes.txt"), HasSubstr("\nfare5500,55.00,CNY,1,0,1\n"));
  EXPECT_THAT(text_of(files, "calendar.txt"), HasSubstr(",1,1,1,1,1,1,1,20261108,20271123\n"));
  EXPECT_THAT(text_of(files, "stops.txt"), HasSubstr("\nA,甲,,,A\n"));
  EXPECT_THAT(text_of(files, "translations.txt"), HasSubstr("\nstops,stop_name,en,Jia,A\n"));
  EXPECT_EQ(text_of(files, "transfers.txt"), "from_stop_id,to_stop_id,transfer_type\nA,B,3\n");
}

TEST(gtfs_export, publishes_the_default_fare_with_the_transfers_that_it_includes) {
  auto const feed = inline_feed{kRichLine};
  feed.put("fares.toml", "");
  feed.put("area_fares.csv", "amount,leg_group\n1000,flat\n");
  feed.put("products.toml", R"(product = [{ code = "flex", default = true, percent = 120 }])");
  auto const published = [&](std::string const& costs) {
    feed.put("transfer_fares.csv",
             "from_group,to_group,amount,count_max,seconds_max,measured,costs\n"
             "flat,flat,0,1,3600,departure_to_departure," +
                 costs);
    return text_of(export_gtfs(read(feed_format::native, feed.path()).bundle, {"", "1", kToday}),
                   "fare_attributes.txt");
  };
  EXPECT_THAT(published("through"), HasSubstr("\nfare1200t0,12.00,CNY,1,1,1,3600\n"));
  EXPECT_EQ(published("first_and_transfer"), "absent");
}

TEST(native_export, round_trips_real_feeds) {
  for (auto const* const name : {"gtfs-thsr-2016", "gtfs-via-2024", "gtfs-caltrain-2023",
                                 "gtfs-db-fernverkehr-2026", "cn-timetable-2019"}) {
    SCOPED_TRACE(name);
    NEEDS_SHARED_DATA(folder, name);
    auto const source = name[0] == 'g' ? folder / (std::string{name} + ".zip") : folder;
    auto const prices = expect_round_trip(read(detect_format(source), source).bundle, 1);
    EXPECT_GT(prices, 0U);
    RecordProperty(name, std::to_string(prices));
  }
}

}  // namespace
}  // namespace chepiao::test
