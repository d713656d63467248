#include "catalog/timetable/station_matching.h"

#include <gtest/gtest.h>

#include "catalog/timetable/call_times.h"

namespace chepiao::station_matching_tests {
namespace {

// So many metres north of the equator.
station stop_at(std::string code, std::string name, std::optional<double> metres = {}) {
  auto out = station{};
  out.code = std::move(code);
  out.name = std::move(name);
  out.location = metres.transform([](double m) { return geo_point{m / 111'195, 0}; });
  return out;
}

// The previous codes of the stations, "new" for none, and "?" for one that is doubtful. Each
// previous station has a call at midnight.
std::string matched(std::vector<station> before,
                    std::vector<station> const& now,
                    station_map const& decisions = {},
                    std::int32_t first_call_s = kNoTime) {
  auto previous = timetable{};
  previous.stations = std::move(before);
  previous.build_index();
  for (auto i = std::uint32_t{0}; i < previous.stations.size(); ++i) {
    previous.services.emplace_back().calls = {{.at = station_id{i}, .arrives_s = 0}};
  }
  auto stations = std::vector<unmatched_station>{};
  for (auto const& each : now) {
    stations.push_back({.place = each, .first_call_s = first_call_s});
  }
  auto out = std::string{};
  for (auto const& match : match_stations(stations, previous, decisions)) {
    out += (out.empty() ? "" : " ") + (match.same       ? previous.find(*match.same)->code
                                       : match.doubtful ? "?"
                                                        : "new");
  }
  return out;
}

TEST(station_matching, goes_by_place_and_name_before_ids) {
  auto const before = std::vector{stop_at("1", "Alder", 0), stop_at("2", "Birch", 9000)};
  EXPECT_EQ(matched(before, {stop_at("2", "ALDER", 40), stop_at("1", "Birch", 9000)}), "1 2");
  EXPECT_EQ(
      matched(before, {stop_at("1", "Alder Central", 300), stop_at("9", "Birch Cross", 9020)}),
      "1 2");
  EXPECT_EQ(matched(before, {stop_at("1", "Cedar", 50'000), stop_at("9", "Birch", 80'000)}), "? ?");
}

TEST(station_matching, tells_namesakes_apart_by_their_position) {
  EXPECT_EQ(matched({stop_at("1", "Market", 0), stop_at("2", "Market", 30)},
                    {stop_at("1", "Market", 30), stop_at("2", "Market", 0)}),
            "2 1");
}

TEST(station_matching, without_positions_believes_an_id_only_while_ids_are_stable) {
  auto const before =
      std::vector{stop_at("1", "Alder"), stop_at("2", "Birch"), stop_at("3", "Cedar")};
  EXPECT_EQ(matched(before, {stop_at("1", "Alder Central"), stop_at("9", "Birch")}), "1 2");
  EXPECT_EQ(matched(before, {stop_at("1", "Dunmore"), stop_at("3", "Birch")}), "? 2");
}

TEST(station_matching, knows_a_platform_with_another_name_and_id_by_its_trains) {
  auto hub = stop_at("1", "Alder Central", 0);
  hub.stop_ids = {"1a", "1b"};
  auto side = stop_at("8", "Alder 11-12", 340);
  side.stop_ids = {"8a"};
  auto rest = stop_at("9", "Alder", 90);
  rest.stop_ids = {"9a"};
  EXPECT_EQ(matched({hub}, {side, rest}, {}, 0), "1 1");
  EXPECT_EQ(matched({hub}, {side, hub}, {}, 3600), "new 1");
}

TEST(station_matching, takes_no_reassigned_id_for_a_former_platform) {
  auto before = std::vector{stop_at("1", "Alder"), stop_at("2", "Birch")};
  before[0].stop_ids = {"7", "8"};
  EXPECT_EQ(matched(before, {stop_at("7", "Birch"), stop_at("2", "Alder")}), "2 1");
}

TEST(station_matching, follows_the_map) {
  auto const before = std::vector{stop_at("1", "Alder", 0), stop_at("2", "Birch", 9000)};
  EXPECT_EQ(matched(before, {stop_at("1", "Alder", 0), stop_at("7", "Cedar", 50'000)},
                    {{"1", ""}, {"7", "2"}}),
            "new 2");
}

TEST(call_times, count_days_anew_only_when_times_move_by_about_a_day) {
  auto const run = [](int first_h, int last_h) {
    return std::vector<call>{{.at = station_id{0}, .departs_s = first_h * 3600},
                             {.at = station_id{1}, .arrives_s = last_h * 3600}};
  };
  EXPECT_EQ(day_shift(run(23, 26), run(0, 2)), 1);
  EXPECT_EQ(day_shift(run(0, 2), run(23, 26)), -1);
  EXPECT_EQ(day_shift(run(8, 10), run(21, 23)), 0);
  EXPECT_EQ(day_shift(run(7, 9), run(23, 25), 8 * 3600), -1);
}

}  // namespace
}  // namespace chepiao::station_matching_tests
