#include "catalog/fare/gtfs_fares.h"

#include <fstream>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/fare/fare_of.h"
#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/import/import.h"
#include "test/catalog/timetable/inline_feed.h"
#include "test/catalog/timetable/shared_data.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using counts = std::map<std::string, std::uint64_t>;

// Three stations in a row, trains of two routes from each to the next, two dollars in the middle.
constexpr auto kLine = R"(# agency.txt
agency_id,agency_name,agency_url,agency_timezone
1,Bay,http://x,America/New_York
# routes.txt
route_id,agency_id,route_short_name,route_long_name,route_type,network_id
r1,1,Red,,2,rail
r2,1,Express,,2,
# calendar.txt
service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date
all,1,1,1,1,1,1,1,20260101,20271231
work,1,1,1,1,1,0,0,20260101,20271231
# stops.txt
stop_id,stop_name,stop_lat,stop_lon,parent_station,zone_id
a,Alewife,42.0,-71.0,,
a1,Alewife track 1,42.0,-71.0,a,z1
b,Broadway,42.1,-71.0,,z1
c,Charles,42.2,-71.0,,z2
d,Depot,42.3,-71.0,,z9
# trips.txt
trip_id,route_id,service_id,trip_short_name
t1,r1,all,1
t2,r2,all,2
# stop_times.txt
trip_id,arrival_time,departure_time,stop_id,stop_sequence
t1,08:00:00,08:00:00,a1,1
t1,08:30:00,08:30:00,b,2
t1,11:00:00,11:00:00,c,3
t2,12:00:00,12:00:00,a1,1
t2,12:20:00,12:20:00,b,2
t2,12:40:00,12:40:00,c,3
)";

class feed_of {
 public:
  explicit feed_of(std::string const& fares) : feed_{std::string{kLine} + fares} {
    auto options = import_options{};
    options.today = *parse_service_day("2026-11-21");
    auto made = import_gtfs(feed_.path(), nullptr, options, {});
    schedule_ = std::move(made.schedule);
    report_ = import_report{};
    report_.rows_read = made.report.rows_read;
    prices_ = gtfs_fares(feed_.path(), schedule_, gtfs_fare_map::built_in(), report_);
  }

  fare_question ask(std::string const& number,
                    int from,
                    int to,
                    passenger_type type = passenger_type::adult,
                    std::string_view day = "2026-11-23") const {
    auto const run = std::ranges::find_if(
        schedule_.services, [&](service const& s) { return s.numbers.front() == number; });
    auto const& seats = schedule_.formation_of(*run).classes.front();
    return {.run = *run,
            .day = *parse_service_day(day),
            .from = stop_index{static_cast<std::uint16_t>(from)},
            .to = stop_index{static_cast<std::uint16_t>(to)},
            .place_class = seats.place_class,
            .passenger = type,
            .sold_at = {},
            .berth = {}};
  }
  // -1: no fare.
  std::int64_t price(fare_question const& q) const {
    auto const made = fare_of(*prices_, schedule_, q);
    return made ? count(made->to_pay) : -1;
  }

  std::vector<std::string> notes() const {
    auto reasons = std::vector<std::string>{};
    for (auto const& note : report_.notes) {
      reasons.push_back(note.reason);
    }
    return reasons;
  }

  test::inline_feed feed_;
  timetable schedule_;
  import_report report_;
  std::optional<tariff> prices_;
};

TEST(fares_v1, are_charged_once_within_their_transfers) {
  auto const price_with = [](std::string const& columns, std::string const& values) {
    auto const feed = feed_of{"# fare_attributes.txt\nfare_id,price,currency_type" + columns +
                              "\nflat,2.00,USD" + values + "\n"};
    auto const legs = std::vector{feed.ask("1", 0, 1), feed.ask("1", 1, 2), feed.ask("2", 1, 2)};
    return count(fare_of_journey(*feed.prices_, feed.schedule_, legs).value());
  };
  EXPECT_EQ(price_with(",transfers", ","), 200);
  EXPECT_EQ(price_with(",transfers", ",1"), 400);
  EXPECT_EQ(price_with(",transfers", ",0"), 600);
  EXPECT_EQ(price_with(",transfers,transfer_duration", ",,1800"), 400);
  EXPECT_EQ(price_with("", ""), 600);
}

TEST(fares_v1, go_by_zone_and_route_and_hold_the_way_back) {
  auto const feed = feed_of{R"(# fare_attributes.txt
fare_id,price,currency_type,payment_method,transfers
near,2.5,USD,1,
far,4.00,USD,1,
fast,9,USD,1,
odd,1.234,USD,1,
euro,1,EUR,1,
# fare_rules.txt
fare_id,route_id,origin_id,destination_id,contains_id
near,,z1,z1,
far,r1,z2,z1,
fast,r2,,,
near,,z1,z7,
euro,,z1,z1,
gone,,z1,z1,
near,r7,z1,z1,
)"};
  ASSERT_TRUE(feed.prices_.has_value());
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), 250);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 400) << "written from z2 to z1 only";
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), 900);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 1)), 250) << "of two that fit the lower";
  EXPECT_EQ(feed.report_.reasons, (counts{{"bad_price", 1},
                                          {"foreign_currency", 1},
                                          {"orphan_fare", 1},
                                          {"unknown_route", 1},
                                          {"unknown_zone_id", 1}}));
  EXPECT_EQ(feed.report_.ignored_reasons, (counts{{"fare_left_out", 1}}));
  EXPECT_EQ(feed.report_.rows_read.at("fare_rules.txt"), 7U) << "counted once";
}

TEST(fares_v1, without_rules_are_for_every_journey) {
  auto const feed = feed_of{R"(# fare_attributes.txt
fare_id,price,currency_type,payment_method,transfers
flat,3.00,USD,1,
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 300);
  EXPECT_EQ(feed.price(feed.ask("2", 1, 2)), 300);
}

TEST(fares_v1, are_nothing_where_there_are_none) {
  EXPECT_FALSE(feed_of{""}.prices_.has_value());
}

// The routes have one name and two agencies.
constexpr auto kTwoAgencies = R"(# agency.txt
agency_id,agency_name,agency_timezone
1,Bay,America/New_York
2,Hill,America/New_York
# routes.txt
route_id,agency_id,route_short_name,route_type,network_id
r1,1,Red,2,bay
r2,2,Red,2,hill
)";

TEST(fares_v1, belong_to_their_agency) {
  auto const feed = feed_of{std::string{kTwoAgencies} + R"(# fare_attributes.txt
fare_id,price,currency_type,agency_id
bay,7,USD,1
hill,2,USD,2
lost,1,USD,3
# fare_rules.txt
fare_id,route_id,origin_id,destination_id
bay,,z1,z2
bay,r2,z1,z1
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 700);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), -1);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), 200);
  EXPECT_EQ(feed.report_.reasons, (counts{{"orphan_agency", 1}, {"route_of_other_agency", 1}}));
}

TEST(fares_v1, belong_to_the_route_id_and_not_its_name) {
  auto const feed = feed_of{std::string{kTwoAgencies} + R"(# fare_attributes.txt
fare_id,price,currency_type
dear,7,USD
cheap,2,USD
# fare_rules.txt
fare_id,route_id
dear,r1
cheap,r2
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 700);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), 200);
  EXPECT_EQ(feed.report_.reasons, counts{});
}

TEST(fares_v1, report_a_fare_of_no_agency_and_a_route_of_no_fare) {
  auto const with = [](std::string const& agency) {
    return std::string{kTwoAgencies} +
           "# fare_attributes.txt\nfare_id,price,currency_type,agency_id\nflat,3,USD," + agency;
  };
  EXPECT_EQ(feed_of{with("")}.report_.reasons, (counts{{"agency_missing", 1}}));
  auto const feed = feed_of{with("1")};
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), -1);
  EXPECT_THAT(feed.notes(), testing::ElementsAre("route_without_fare"));
}

TEST(fares_v1, stored_by_the_first_release_still_match_route_names) {
  auto feed = feed_of{
      "# fare_attributes.txt\nfare_id,price\nf,3\n"
      "# fare_rules.txt\nfare_id,route_id\nf,r1\n"};
  feed.prices_->areas.networks = {{"Red", "Blue"}};
  feed.prices_->build_index();
  for (auto& each : feed.schedule_.services) {
    each.route.clear();
  }
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 300);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), -1);
}

TEST(fares_v1, are_mirrored_only_where_the_feed_has_no_price) {
  auto const feed = feed_of{R"(# fare_attributes.txt
fare_id,price,currency_type
from_town,5,USD
from_country,3,USD
# fare_rules.txt
fare_id,origin_id
from_town,z1
from_country,z2
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 500);
}

constexpr auto kThreeZones = R"(# stops.txt
stop_id,stop_name,zone_id
a1,Alewife,1.0
b,Broadway,2.0
c,Charles,3.0
# fare_attributes.txt
fare_id,price,currency_type
two,2,USD
three,5,USD
)";

TEST(fares_v1, with_contained_zones_need_exactly_those_zones) {
  auto const feed = feed_of{std::string{kThreeZones} + R"(# fare_rules.txt
fare_id,contains_id
two,1
two,2
three,1
three,2
three,3
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), 200);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 500);
  EXPECT_EQ(feed.price(feed.ask("1", 1, 2)), -1);

  auto const folder = test::temporary_folder{};
  auto files = system_io{};
  save_tariff(files, folder.path(), *feed.prices_);
  auto const again =
      fare_of(*load_tariff(files, folder.path()), feed.schedule_, feed.ask("1", 0, 2));
  EXPECT_EQ(again.value().to_pay, minor_units{500});
}

TEST(fares_v1, with_contained_zones_restrict_their_other_rules) {
  auto const feed = feed_of{std::string{kThreeZones} + R"(# fare_rules.txt
fare_id,origin_id,destination_id,contains_id
two,1,3,
two,,,1
two,,,3
three,1,3,
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 500) << "the cheaper fare does not cover zone 2";
}

TEST(fares_v1, are_read_as_a_spreadsheet_saves_them) {
  auto const feed = feed_of{R"(# Fare_Attributes.csv
Fares from January;;
Fare_ID;Price;Currency_Type
flat;12,50;usd
# fare_rules.txt
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 1'250);
  EXPECT_EQ(feed.report_.rejected, 0U);
}

TEST(fare_tables, that_cannot_be_read_stop_the_import) {
  auto const flat = std::string{"# fare_attributes.txt\nfare_id,price,currency_type\nf,3,USD\n"};
  auto const cases = std::map<std::string, std::string>{
      {"# fare_attributes.txt\nfare_id,price\nf,three\ng,-1\n", "fare_attributes.txt:2: bad_price"},
      {flat + "# fare_rules.txt\nfare_id,origin_id\nf,z1,z2\n", "fare_rules.txt:2"},
      {flat + "# fare_rules.txt\nfare_id,route_id,origin\nf,,z1\n", "\"origin_id\""},
      {flat + "# fare_rules.txt\nfare_id,from_zone,to_zone,route_id\nf,z1,z2,\n", "\"from_zone\""},
      {flat + "# fare_rules.txt\nfare_id,von,nach\nf,z1,z2\n", "\"von\""},
      {flat + "# fare_rules.txt\nfare_id,origin_id\nf,z8\n", "unknown_zone_id"},
      {"# fare_attribute.txt\nfare_id,price\nf,3\n# fare_rules.txt\nfare_id\nf\n",
       "is fare_attribute.txt misnamed"},
      {"# fare_leg_rules.txt\nfare_product_id\np\n", "no fare_products.txt"}};
  for (auto const& [files, cause] : cases) {
    try {
      auto const feed = feed_of{files};
      ADD_FAILURE() << files;
    } catch (unusable_feed const& refused) {
      EXPECT_EQ(refused.code(), "unreadable_fares") << files;
      EXPECT_THAT(refused.what(), testing::HasSubstr(cause));
    }
  }
}

TEST(leg_rules, belong_to_route_ids_and_set_the_currency) {
  auto const feed = feed_of{std::string{kTwoAgencies} + R"(# rider_categories.txt
rider_category_id,rider_category_name,is_default_fare_category
1,Regular,1.0
2,Child (5-11),0.0
# fare_products.txt
fare_product_id,amount,currency,rider_category_id
dear,7,CAD,1.0
dear,3,CAD,2.0
cheap,2,CAD,
discount,-1,CAD,
# fare_leg_rules.txt
network_id,fare_product_id,from_area_id,from_timeframe_group_id,rule_priority
bay,dear,,,
hill,cheap,,,
bay,discount,,,
bay,cheap,nowhere,,
bay,cheap,,never,
bay,cheap,,,high
)"};
  EXPECT_EQ(feed.schedule_.money.text(), "CAD");
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 700);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2, passenger_type::child)), 300);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 2)), 200);
  EXPECT_EQ(
      feed.report_.reasons,
      (counts{
          {"bad_price", 1}, {"bad_priority", 1}, {"unknown_area", 1}, {"unknown_timeframe", 1}}));
}

TEST(leg_rules, compare_timeframes_with_the_clock_at_the_station) {
  auto const feed = feed_of{R"(# stops.txt
stop_id,stop_name,stop_timezone
a1,Alewife,
b,Broadway,America/Chicago
c,Charles,
# calendar_dates.txt
service_id,date,exception_type
feast,20261225,1
feast,20261224,1
feast,20261123,1
# timeframes.txt
timeframe_group_id,start_time,end_time,service_id
early,07:00:00,08:00:00,feast
# fare_products.txt
fare_product_id,amount,currency
early,1,USD
usual,4,USD
# fare_leg_rules.txt
fare_product_id,from_timeframe_group_id
early,early
usual,
)"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 400);
  EXPECT_EQ(feed.price(feed.ask("1", 1, 2)), 100) << "08:30 in New York is 07:30 in Chicago";
}

constexpr auto kLegRules = R"(# areas.txt
area_id,area_name
core,Core
outer,Outer
# stop_areas.txt
area_id,stop_id
core,a1
core,b
outer,c
outer,d
# networks.txt
network_id,network_name
express,Express
# route_networks.txt
network_id,route_id
express,r2
# timeframes.txt
timeframe_group_id,start_time,end_time,service_id
peak,07:00:00,09:00:00,work
quiet,00:00:00,07:00:00,work
quiet,09:00:00,24:00:00,work
# rider_categories.txt
rider_category_id,rider_category_name,is_default_fare_category
adult,Adult,1
child,Child,0
senior,Senior,0
# fare_products.txt
fare_product_id,fare_product_name,fare_media_id,amount,currency,rider_category_id
subway,Subway,cash,2.90,USD,adult
subway,Subway,card,2.40,USD,adult
subway,Subway,card,1.10,USD,child
subway,Subway,card,1.00,USD,senior
zone,Zone,,6.50,USD,
peak_zone,Zone at peak,,8.00,USD,
fast,Express,,12.00,USD,
upgrade,Upgrade,,1.50,USD,
free,Transfer,,0.00,USD,
)";

constexpr auto kTransfers = R"(# fare_transfer_rules.txt
from_leg_group_id,to_leg_group_id,transfer_count,duration_limit,duration_limit_type,fare_transfer_type,fare_product_id
core,fast,,,,0,upgrade
core,core,1,7200,1,0,free
fast,fast,,,,2,fast
zone,,,60,2,0,free
zone,core,,,,7,free
)";

std::string leg_rules(std::string const& rows) {
  return std::string{kLegRules} +
         "# fare_leg_rules.txt\n"
         "leg_group_id,network_id,from_area_id,to_area_id,fare_product_id,"
         "from_timeframe_group_id,to_timeframe_group_id\n" +
         rows + kTransfers;
}

constexpr auto kRules =
    "core,rail,core,core,subway,,\n"
    "zone,rail,core,outer,zone,quiet,\n"
    "zone,rail,core,outer,peak_zone,peak,\n"
    "fast,express,,,fast,,\n"
    "fast,nowhere,,,fast,,\n"
    "fast,,,,gone,,\n";

TEST(leg_rules, go_by_network_area_and_time) {
  auto const feed = feed_of{leg_rules(kRules)};
  ASSERT_TRUE(feed.prices_.has_value());
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), 240) << "the cheaper of two media";
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 800) << "a Monday at eight";
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2, passenger_type::adult, "2026-11-22")), -1)
      << "no timeframe has a Sunday";
  EXPECT_EQ(feed.price(feed.ask("1", 1, 2)), 800);
  EXPECT_EQ(feed.price(feed.ask("2", 1, 2)), -1)
      << "an empty area is any that no other rule names, and both are named";
  EXPECT_EQ(feed.report_.reasons,
            (counts{{"bad_transfer", 1}, {"unknown_network", 1}, {"unknown_product", 1}}));
  EXPECT_EQ(feed.report_.ignored_reasons, (counts{{"stop_not_served", 1}, {"unknown_rider", 2}}));
  EXPECT_THAT(feed.notes(), testing::IsEmpty());
}

TEST(leg_rules, have_prices_for_riders) {
  auto const feed = feed_of{leg_rules(kRules)};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1, passenger_type::child)), 110);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1, passenger_type::student)), 240);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2, passenger_type::child)), 800);
}

TEST(leg_rules, with_empty_areas_are_for_places_that_no_rule_names) {
  auto const feed =
      feed_of{leg_rules("core,rail,core,core,subway,,\nfast,express,,outer,fast,,\n"
                        "zone,rail,,,zone,,\n")};
  EXPECT_EQ(feed.price(feed.ask("1", 1, 2)), -1) << "both ends are named by other rules";
  EXPECT_EQ(feed.price(feed.ask("2", 1, 2)), -1) << "core is named";
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), 240);
  auto const open =
      feed_of{leg_rules("core,rail,outer,core,subway,,\nfast,express,,outer,fast,,\n")};
  EXPECT_EQ(open.price(open.ask("2", 1, 2)), 1'200);
}

TEST(leg_rules, with_priorities_have_empty_areas_for_any_place) {
  auto const feed = feed_of{std::string{kLegRules} +
                            "# fare_leg_rules.txt\n"
                            "network_id,from_area_id,to_area_id,fare_product_id,rule_priority\n"
                            ",,,zone,0\n"
                            ",core,core,subway,0\n"
                            "express,,,fast,5\n"};
  EXPECT_EQ(feed.price(feed.ask("1", 0, 2)), 650);
  EXPECT_EQ(feed.price(feed.ask("1", 0, 1)), 240);
  EXPECT_EQ(feed.price(feed.ask("2", 0, 1)), 1'200) << "the higher priority goes before the price";
}

class transfers : public testing::Test {
 protected:
  std::int64_t together(std::vector<fare_question> const& legs) const {
    auto const made = fare_of_journey(*feed_.prices_, feed_.schedule_, legs);
    return made ? count(*made) : -1;
  }
  feed_of feed_{
      leg_rules("core,rail,core,core,subway,,\nzone,rail,core,outer,zone,,\n"
                "fast,express,core,outer,fast,,\nfast,express,core,core,fast,,\n")};
};

TEST_F(transfers, cost_the_first_leg_and_the_transfer) {
  EXPECT_EQ(together({feed_.ask("1", 0, 1)}), 240);
  EXPECT_EQ(together({feed_.ask("1", 0, 1), feed_.ask("2", 1, 2)}), 390);
}

TEST_F(transfers, cost_the_transfer_only) {
  EXPECT_EQ(together({feed_.ask("2", 0, 1), feed_.ask("2", 1, 2)}), 1'200);
}

TEST_F(transfers, are_bounded_in_number_and_time) {
  auto const leg = feed_.ask("1", 0, 1);
  EXPECT_EQ(together({leg, leg}), 240);
  EXPECT_EQ(together({leg, leg, leg}), 480) << "one transfer, then a new fare";
  EXPECT_EQ(together({leg, feed_.ask("1", 0, 1, passenger_type::adult, "2026-11-24")}), 480)
      << "a day later";
  EXPECT_EQ(together({feed_.ask("1", 0, 2), feed_.ask("2", 0, 1)}), 1'850)
      << "sixty seconds to change are too few";
}

TEST_F(transfers, have_no_price_where_a_leg_has_none) {
  EXPECT_EQ(together({feed_.ask("1", 0, 1), feed_.ask("1", 1, 2), feed_.ask("2", 2, 2)}), -1);
}

TEST(gtfs_price, is_exact_in_the_currency) {
  auto const usd = currency{{'U', 'S', 'D'}};
  auto const jpy = currency{{'J', 'P', 'Y'}};
  EXPECT_EQ(parse_gtfs_price("3.75", usd), minor_units{375});
  EXPECT_EQ(parse_gtfs_price("3.7500", usd), minor_units{375});
  EXPECT_EQ(parse_gtfs_price("12", usd), minor_units{1'200});
  EXPECT_EQ(parse_gtfs_price("0", usd), minor_units{0});
  EXPECT_EQ(parse_gtfs_price("320", jpy), minor_units{320});
  EXPECT_EQ(parse_gtfs_price("320.00", jpy), minor_units{320});
  EXPECT_EQ(parse_gtfs_price("1,50", usd), minor_units{150});
  EXPECT_EQ(parse_gtfs_price("1.200,50", usd, comma_use::decimal), minor_units{120'050});
  EXPECT_FALSE(parse_gtfs_price("2,000", jpy, comma_use::decimal).has_value());
  EXPECT_FALSE(parse_gtfs_price("1.200", usd, comma_use::decimal).has_value());
  for (auto const* text : {"", "1.234", "1,500", "x", "1.5.", "9999999999999"}) {
    EXPECT_FALSE(parse_gtfs_price(text, usd).has_value()) << text;
  }
}

TEST(fare_map, is_refused_with_line_and_reason) {
  auto const folder = test::temporary_folder{};
  auto const file = folder.path() / "map.toml";
  std::ofstream{file} << "[[fare]]\nid = \"x\"\nclas = \"first\"\n";
  try {
    gtfs_fare_map::load(file);
    FAIL();
  } catch (unusable_feed const& wrong) {
    EXPECT_EQ(wrong.code(), "bad_fare_map");
    EXPECT_THAT(wrong.what(), testing::HasSubstr("map.toml, line 1, fare: clas is not a valid key"));
  }
}

TEST_F(transfers, come_back_from_the_file_as_they_were) {
  auto const folder = test::temporary_folder{};
  auto files = system_io{};
  save_tariff(files, folder.path(), *feed_.prices_);
  auto const again = load_tariff(files, folder.path());
  ASSERT_TRUE(again.has_value());
  EXPECT_EQ(again->areas.transfers.size(), feed_.prices_->areas.transfers.size());
  EXPECT_EQ(again->areas.timeframes.size(), feed_.prices_->areas.timeframes.size());
  for (auto const& [number, from, to] :
       {std::tuple{"1", 0, 1}, {"1", 0, 2}, {"1", 1, 2}, {"2", 0, 1}, {"2", 1, 2}}) {
    auto const q = feed_.ask(number, from, to);
    EXPECT_EQ(fare_of(*again, feed_.schedule_, q), fare_of(*feed_.prices_, feed_.schedule_, q));
  }
  auto const legs = std::vector{feed_.ask("1", 0, 1), feed_.ask("2", 1, 2)};
  EXPECT_EQ(fare_of_journey(*again, feed_.schedule_, legs), minor_units{390});
}

// Alewife to Broadway in zone 1 at 8:00, and on to Charles in zone 2 on the other route at 12:20.
std::int64_t price_with_change(feed_of const& feed) {
  auto const legs = std::vector{feed.ask("1", 0, 1), feed.ask("2", 1, 2)};
  return count(fare_of_journey(*feed.prices_, feed.schedule_, legs).value());
}

feed_of v1_feed(std::string const& fares, std::string const& rules) {
  return feed_of{"# fare_attributes.txt\nfare_id,price,currency_type,transfers,transfer_duration\n" +
                 fares + "# fare_rules.txt\nfare_id,route_id,origin_id,destination_id,contains_id\n" +
                 rules};
}

TEST(fares_v1, between_zones_are_charged_once_within_their_transfers) {
  for (auto const* rules :
       {"near,,z1,z1,\nfar,,z1,z2,\n", "near,,,,z1\nfar,,,,z1\nfar,,,,z2\n",
        "near,,z1,z1,\nfar,r1,z1,z2,\nfar,r2,z1,z2,\n"}) {
    SCOPED_TRACE(rules);
    EXPECT_EQ(price_with_change(v1_feed("near,2,USD,0,\nfar,5,USD,1,15600\n", rules)), 500);
    EXPECT_EQ(price_with_change(v1_feed("near,2,USD,,\nfar,5,USD,1,15599\n", rules)), 700);
    EXPECT_EQ(price_with_change(v1_feed("near,2,USD,,\nfar,5,USD,0,\n", rules)), 700);
  }
}

TEST(fares_v1, cover_a_transfer_only_if_one_of_them_has_both_routes) {
  EXPECT_EQ(price_with_change(v1_feed("a,2,USD,,\nb,3,USD,,\n", "a,r1,,,\nb,r2,,,\n")), 500);
}

TEST(fares_v1, with_transfers_are_chosen_where_they_are_cheaper_than_two_without) {
  EXPECT_EQ(price_with_change(v1_feed("one,1.75,USD,0,\nall,2,USD,,\n", "")), 200);
  EXPECT_EQ(price_with_change(v1_feed("one,1.75,USD,0,\nall,4,USD,,\n", "")), 350);
}

TEST(fares_v1, cost_at_least_the_dearest_leg_and_end_after_a_long_wait) {
  auto const feed = v1_feed("near,2,USD,,\nfar,5,USD,,\n", "near,,z1,z1,\nfar,,z1,z2,\n");
  auto const back = std::vector{feed.ask("1", 0, 2), feed.ask("2", 0, 1)};
  EXPECT_EQ(fare_of_journey(*feed.prices_, feed.schedule_, back), minor_units{500});
  auto const overnight =
      std::vector{feed.ask("1", 0, 1), feed.ask("1", 1, 2, passenger_type::adult, "2026-11-24")};
  EXPECT_EQ(fare_of_journey(*feed.prices_, feed.schedule_, overnight), minor_units{700});
}

TEST(leg_joins, price_two_legs_as_one_at_their_stops) {
  for (auto const* network : {"rail", ""}) {
    auto const price_with = [&](std::string const& join) {
      auto const feed = feed_of{
          leg_rules(fmt::format(",{0},core,core,subway,,\n,{0},core,outer,zone,,\n", network)) +
          "# fare_leg_join_rules.txt\nfrom_network_id,to_network_id,from_stop_id,to_stop_id\n" +
          join};
      auto const folder = test::temporary_folder{};
      auto files = system_io{};
      save_tariff(files, folder.path(), *feed.prices_);
      auto const legs = std::vector{feed.ask("1", 0, 1), feed.ask("1", 1, 2)};
      return count(
          fare_of_journey(*load_tariff(files, folder.path()), feed.schedule_, legs).value());
    };
    EXPECT_EQ(price_with("rail,rail,,\n"), 650);
    EXPECT_EQ(price_with("rail,rail,b,b\n"), 650);
    EXPECT_EQ(price_with("rail,rail,a1,a1\n"), 890);
    EXPECT_EQ(price_with("express,express,,\nrail,express,,\nrail,rail,b,\n"), 890);
  }
}

TEST_F(transfers, take_the_rule_for_their_number) {
  feed_.prices_->areas.transfers = {
      {.from_group = 0, .to_group = 0, .count_max = 2, .amount = minor_units{50}},
      {.from_group = 0, .to_group = 0, .count_max = 1},
      {.to_group = 2}};
  auto const leg = feed_.ask("1", 0, 1);
  EXPECT_EQ(together({leg, leg}), 240);
  EXPECT_EQ(together({leg, leg, leg}), 290);
  EXPECT_EQ(price_with_change(feed_), 1'440) << "an empty group is none that another rule names";
}

}  // namespace
}  // namespace chepiao
