#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "catalog/fare/fare_of.h"
#include "catalog/fare/gtfs_fare_tables.h"
#include "catalog/fare/gtfs_fares.h"
#include "catalog/feed/feed_source.h"
#include "catalog/feed/table_reader.h"
#include "catalog/import/import.h"
#include "test/catalog/timetable/shared_data.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using row = std::map<std::string, std::string>;

std::vector<row> rows_of(std::filesystem::path const& feed, std::string const& file) {
  auto const source = open_feed(feed);
  auto const stream = source->open(file);
  auto report = import_report{};
  auto csv = table_reader{*stream, file, {}, report};
  auto rows = std::vector<row>{};
  while (csv.next() == table_row::good) {
    auto& made = rows.emplace_back();
    for (auto const& column : csv.header()) {
      made.emplace(column, csv[csv.column(column)]);
    }
  }
  return rows;
}

imported import_of(std::filesystem::path const& feed,
                   std::optional<std::filesystem::path> const& mapping = {}) {
  auto options = import_options{};
  options.today = *parse_service_day("2026-11-22");
  options.mapping = mapping;
  return import_gtfs(feed, nullptr, options, {});
}

// A station of each zone that trains call at.
std::map<std::string, station_id> zones_of(std::filesystem::path const& feed, timetable const& t) {
  auto silent = import_report{};
  auto const nobody = import_progress{};
  auto input = gtfs_input{open_feed(feed), silent, nobody};
  auto zones = std::map<std::string, station_id>{};
  for (auto const& [zone, stations] : read_fare_references(input, t).zones) {
    if (!stations.empty()) {
      zones.emplace(zone, stations.back());
    }
  }
  return zones;
}

std::optional<minor_units> price(tariff const& prices,
                                 timetable const& t,
                                 std::string const& route,
                                 station_id from,
                                 station_id to,
                                 place_class_id place_class) {
  auto run = service{.key = "x", .numbers = {"x"}, .kind = "x", .calls = {}};
  run.route = route;
  run.calls = {{.at = from}, {.at = to}};
  auto const made = fare_of(prices, t,
                            {.run = run,
                             .day = {},
                             .from = stop_index{0},
                             .to = stop_index{1},
                             .place_class = place_class,
                             .sold_at = {},
                             .berth = {}});
  return made ? std::optional{made->to_pay} : std::nullopt;
}

constexpr auto kThreeClasses = R"toml(
default = "train"
[[class]]
code = "standard"
zh = "标准车厢对号座"
en = "Standard"
[[class]]
code = "free"
zh = "自由座"
en = "Non-reserved"
[[class]]
code = "business"
zh = "商务车厢"
en = "Business"
[[coach]]
type = "A"
blocks = [{ class = "standard", letters = "ABC-DE", rows = 20 }]
[[coach]]
type = "B"
blocks = [{ class = "free", letters = "ABC-DE", rows = 20 }]
[[coach]]
type = "C"
blocks = [{ class = "business", letters = "AB-CD", rows = 17 }]
[[formation]]
name = "train"
coaches = ["A", "B", "C"]
)toml";

constexpr auto kClassOfFare = R"toml(
[[fare]]
id = "hsr-std-rsv-*"
class = "standard"
[[fare]]
id = "hsr-std-non-*"
class = "free"
[[fare]]
id = "hsr-bus-*"
class = "business"
)toml";

TEST(thsr, sells_its_165_fares_in_both_directions) {
  NEEDS_FEED("gtfs-thsr-2016");
  auto const folder = test::temporary_folder{};
  std::ofstream{folder.path() / "formations.toml"} << kThreeClasses;
  std::ofstream{folder.path() / "map.toml"} << kClassOfFare;
  auto made = import_of(feed, folder.path() / "formations.toml");
  auto const prices =
      gtfs_fares(feed, made.schedule, gtfs_fare_map::load(folder.path() / "map.toml"), made.report);
  ASSERT_TRUE(prices.has_value());
  auto const zones = zones_of(feed, made.schedule);
  auto amounts = std::map<std::string, minor_units>{};
  for (auto const& fare : rows_of(feed, "fare_attributes.txt")) {
    amounts.emplace(fare.at("fare_id"), *parse_gtfs_price(fare.at("price"), made.schedule.money));
  }
  auto const& route = made.schedule.services.front().route;
  auto checked = 0;
  for (auto const& rule : rows_of(feed, "fare_rules.txt")) {
    auto const& id = rule.at("fare_id");
    auto const* const code = id.starts_with("hsr-bus")       ? "business"
                             : id.starts_with("hsr-std-non") ? "free"
                                                             : "standard";
    auto const place_class = *made.schedule.class_by_code(code);
    auto const from = zones.at(rule.at("origin_id"));
    auto const to = zones.at(rule.at("destination_id"));
    EXPECT_EQ(price(*prices, made.schedule, route, from, to, place_class), amounts.at(id)) << id;
    EXPECT_EQ(price(*prices, made.schedule, route, to, from, place_class), amounts.at(id)) << id;
    ++checked;
  }
  EXPECT_EQ(checked, 165);
  EXPECT_EQ(prices->areas.fares.size(), 330U);
  EXPECT_EQ(made.report.rows_read.at("fare_rules.txt"), 165U);
}

// Every train of the feed, in the classes that the import gives it.
void expect_fares_everywhere(timetable const& t, tariff const& prices, std::string_view kind) {
  auto asked = 0;
  for (auto const& s : t.services) {
    if (!kind.empty() && s.kind != kind) {
      continue;
    }
    for (auto const& seats : t.formation_of(s).classes) {
      for (auto from = std::uint16_t{0}; from + 1U < s.calls.size(); ++from) {
        auto const made = price_of(prices, t, s, stop_index{from},
                                   stop_index{static_cast<std::uint16_t>(s.calls.size() - 1)},
                                   seats.place_class, passenger_type::adult);
        EXPECT_TRUE(made.has_value()) << s.key << " from " << from;
        ++asked;
      }
    }
  }
  EXPECT_GT(asked, 100);
}

TEST(thsr, has_a_fare_for_every_train_by_the_built_in_map) {
  NEEDS_FEED("gtfs-thsr-2016");
  auto made = import_of(feed);
  made.report.reasons.clear();
  auto const prices = gtfs_fares(feed, made.schedule, gtfs_fare_map::built_in(), made.report);
  ASSERT_TRUE(prices.has_value());
  expect_fares_everywhere(made.schedule, *prices, "");
}

TEST(caltrain, sells_its_36_pairs_of_zones) {
  NEEDS_FEED("gtfs-caltrain-2023");
  auto made = import_of(feed);
  auto const prices = gtfs_fares(feed, made.schedule, gtfs_fare_map::built_in(), made.report);
  ASSERT_TRUE(prices.has_value());
  auto const zones = zones_of(feed, made.schedule);
  auto amounts = std::map<std::string, minor_units>{};
  for (auto const& fare : rows_of(feed, "fare_attributes.txt")) {
    amounts.emplace(fare.at("fare_id"), *parse_gtfs_price(fare.at("price"), made.schedule.money));
  }
  auto pairs = std::set<std::pair<std::string, std::string>>{};
  for (auto const& rule : rows_of(feed, "fare_rules.txt")) {
    auto const& [from, to] = *pairs.emplace(rule.at("origin_id"), rule.at("destination_id")).first;
    EXPECT_EQ(price(*prices, made.schedule, "", zones.at(from), zones.at(to), place_class_id{0}),
              amounts.at(rule.at("fare_id")))
        << from << " to " << to;
  }
  EXPECT_EQ(pairs.size(), 36U);
  EXPECT_EQ(
      price(*prices, made.schedule, "", zones.at("2275"), zones.at("2274"), place_class_id{0}),
      minor_units{1'500});
}

TEST(caltrain, charges_a_ride_in_two_legs_as_one) {
  NEEDS_FEED("gtfs-caltrain-2023");
  auto made = import_of(feed);
  auto const prices = gtfs_fares(feed, made.schedule, gtfs_fare_map::built_in(), made.report);
  for (auto const& run : made.schedule.services) {
    auto const leg = [&](std::size_t from, std::size_t to) {
      return fare_question{.run = run,
                           .day = *parse_service_day("2023-11-01"),
                           .from = static_cast<stop_index>(from),
                           .to = static_cast<stop_index>(to),
                           .sold_at = {},
                           .berth = {}};
    };
    auto const last = run.calls.size() - 1;
    for (auto at = std::size_t{1}; at < last; ++at) {
      EXPECT_EQ(fare_of_journey(*prices, made.schedule, std::vector{leg(0, at), leg(at, last)}),
                fare_of(*prices, made.schedule, leg(0, last)).value().to_pay);
    }
  }
}

}  // namespace
}  // namespace chepiao
