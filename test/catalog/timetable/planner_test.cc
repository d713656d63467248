#include "catalog/routing/planner.h"

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/routing/known_delays.h"
#include "catalog/timetable/position.h"
#include "catalog/timetable/transfer_table.h"
#include "test/catalog/timetable/exact_journeys.h"
#include "test/catalog/timetable/tiny_feed.h"
#include "test/support/seeded_rng.h"

namespace chepiao {
namespace {

using test::at;
using test::day;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr auto kDate = "2026-11-22";

class planning : public testing::Test {
 protected:
  timetable_builder builder{nullptr, formation_catalog::built_in(), merge_rule::none};
  change_rules rules;
  timetable schedule;

  void run(std::string const& number, std::initializer_list<test::stop> stops) {
    test::add(builder, test::draft_of(builder, number, "Asia/Shanghai", stops));
  }
  void finish() { schedule = test::finished(builder); }

  journey_question question(std::string_view from, std::string_view to) const {
    return {.from = resolve_place(schedule, from),
            .to = resolve_place(schedule, to),
            .date = day(kDate)};
  }
  // "G1 A-B, G2 B-C" for each.
  std::vector<std::string> found(journey_question const& q, leg_filter const& filter = {}) const {
    auto out = std::vector<std::string>{};
    for (auto const& j : planner{schedule, rules}(q, filter)) {
      auto text = std::string{};
      for (auto const& leg : j.legs) {
        auto const& s = *schedule.find(leg.departure.service);
        auto const name = [&](stop_index i) {
          return schedule.stations[std::to_underlying(s.calls[std::to_underlying(i)].at)].code;
        };
        text +=
            (text.empty() ? "" : ", ") + s.numbers[0] + " " + name(leg.from) + "-" + name(leg.to);
      }
      out.push_back(text);
    }
    return out;
  }
  bool is(departure_id id, std::string_view number) const {
    return schedule.find(id.service)->numbers[0] == number;
  }
};

TEST_F(planning, keeps_the_least_time_to_change) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("G2", {{"B", kNoTime, at(9, 14)}, {"C", at(10), kNoTime}});
  run("G3", {{"B", kNoTime, at(9, 15)}, {"C", at(11), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), ElementsAre("G1 A-B, G3 B-C"));
  rules.rows = {{*schedule.station_by_code("B"), *schedule.station_by_code("B"), seconds{600}}};
  EXPECT_THAT(found(question("A", "C")), ElementsAre("G1 A-B, G2 B-C"));
  rules.rows[0].least = std::nullopt;
  EXPECT_THAT(found(question("A", "C")), IsEmpty());
}

TEST_F(planning, changes_between_stations_of_a_city) {
  run("G1", {{"A", kNoTime, at(8)}, {"X.N", at(9), kNoTime}});
  run("G2", {{"X.S", kNoTime, at(9, 59)}, {"C", at(10, 30), kNoTime}});
  run("G3", {{"X.S", kNoTime, at(10)}, {"C", at(11), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), ElementsAre("G1 A-X.N, G3 X.S-C"));
  rules.rows = {
      {*schedule.station_by_code("X.N"), *schedule.station_by_code("X.S"), seconds{40 * 60}}};
  EXPECT_THAT(found(question("A", "C")), ElementsAre("G1 A-X.N, G2 X.S-C"));
}

TEST_F(planning, waits_no_longer_than_allowed) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("G2", {{"B", kNoTime, at(21)}, {"C", at(22), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), ElementsAre("G1 A-B, G2 B-C"));
  rules.wait_max = seconds{12 * 3600 - 1};
  EXPECT_THAT(found(question("A", "C")), IsEmpty());
}

TEST_F(planning, an_early_arrival_does_not_hide_one_that_can_still_wait) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("K1", {{"A", kNoTime, at(7)}, {"B", at(12), kNoTime}});
  run("G2", {{"B", kNoTime, at(22)}, {"C", at(23), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), ElementsAre("K1 A-B, G2 B-C"));
}

TEST_F(planning, takes_no_longer_than_allowed) {
  run("K1", {{"A", kNoTime, at(8)}, {"B", at(40), kNoTime}});
  finish();
  rules.duration_max = seconds{32 * 3600};
  EXPECT_THAT(found(question("A", "B")), ElementsAre("K1 A-B"));
  rules.duration_max = seconds{32 * 3600 - 1};
  EXPECT_THAT(found(question("A", "B")), IsEmpty());
}

TEST_F(planning, changes_no_more_often_than_asked) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("G2", {{"B", kNoTime, at(10)}, {"C", at(11), kNoTime}});
  run("G3", {{"C", kNoTime, at(12)}, {"D", at(13), kNoTime}});
  run("G4", {{"D", kNoTime, at(14)}, {"E", at(15), kNoTime}});
  finish();
  auto q = question("A", "D");
  EXPECT_THAT(found(q), ElementsAre("G1 A-B, G2 B-C, G3 C-D"));
  q.changes_max = 1;
  EXPECT_THAT(found(q), IsEmpty());
  q = question("A", "E");
  EXPECT_THAT(found(q), IsEmpty());
  q.changes_max = 3;
  EXPECT_THAT(found(q), ElementsAre("G1 A-B, G2 B-C, G3 C-D, G4 D-E"));
}

TEST_F(planning, more_changes_must_pay) {
  run("K1", {{"A", kNoTime, at(8)}, {"B", at(10), at(10, 5)}, {"C", at(14), kNoTime}});
  run("G2", {{"B", kNoTime, at(10, 30)}, {"C", at(12), kNoTime}});
  run("G3", {{"B", kNoTime, at(11)}, {"C", at(15), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), ElementsAre("K1 A-C", "K1 A-B, G2 B-C"));
}

TEST_F(planning, what_is_sold_out_does_not_hide_what_is_not) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("G2", {{"B", kNoTime, at(9, 30)}, {"C", at(10), kNoTime}});
  run("K3", {{"B", kNoTime, at(9, 40)}, {"C", at(13), kNoTime}});
  run("K4", {{"A", kNoTime, at(7)}, {"B", at(9, 10), kNoTime}});
  finish();
  auto const q = question("A", "C");
  EXPECT_THAT(found(q), ElementsAre("G1 A-B, G2 B-C"));
  EXPECT_THAT(found(q, [&](auto id, auto, auto) { return !is(id, "G2"); }),
              ElementsAre("G1 A-B, K3 B-C"));
  EXPECT_THAT(found(q, [&](auto id, auto, auto) { return !is(id, "G1"); }),
              ElementsAre("K4 A-B, G2 B-C"));
  EXPECT_THAT(found(q, [](auto, auto, auto) { return false; }), IsEmpty());
}

TEST_F(planning, boards_where_a_seat_is_left) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), at(9, 5)}, {"C", at(10), kNoTime}});
  run("K2", {{"B", kNoTime, at(10)}, {"C", at(10, 15), at(10, 20)}, {"D", at(12), kNoTime}});
  finish();
  auto const q = question("A", "D");
  // Both stations would do; on K2 nothing is left from B to C.
  auto const full = [&](departure_id id, stop_index from, stop_index) {
    return !is(id, "K2") || from == stop_index{1};
  };
  EXPECT_THAT(found(q, full), ElementsAre("G1 A-C, K2 C-D"));
  auto const other = [&](departure_id id, stop_index from, stop_index) {
    return !is(id, "K2") || from == stop_index{0};
  };
  EXPECT_THAT(found(q, other), ElementsAre("G1 A-B, K2 B-D"));
}

TEST_F(planning, goes_over_midnight_and_on_trains_that_began_days_before) {
  run("Z1", {{"A", kNoTime, at(20)}, {"B", at(27), kNoTime}});
  run("K2", {{"X", kNoTime, at(2)}, {"B", at(28), at(28, 30)}, {"C", at(50), kNoTime}});
  finish();
  auto const q = question("A", "C");
  EXPECT_THAT(found(q), ElementsAre("Z1 A-B, K2 B-C"));
  auto const j = planner{schedule}(q, {}).at(0);
  EXPECT_EQ(j.legs[0].departure.day, day(kDate));
  EXPECT_EQ(j.legs[1].departure.day, day(kDate));
  EXPECT_EQ(j.arrives() - j.departs(), std::chrono::hours{30});
}

TEST_F(planning, respects_closed_doors) {
  run("X1", {{"A", kNoTime, at(8)}, {"B", at(9), at(9), -1, true, false}, {"C", at(10), kNoTime}});
  run("X2", {{"B", kNoTime, at(10)}, {"D", at(11), kNoTime}});
  run("X3", {{"C", kNoTime, at(11), -1, false, true}, {"D", at(12), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "D")), IsEmpty());
}

TEST_F(planning, sends_nobody_in_a_circle) {
  run("X1", {{"A", kNoTime, at(20)}, {"B", at(21), kNoTime}});
  run("X2",
      {{"B", kNoTime, at(21, 30)}, {"A", at(22), at(22, 10), -1, false}, {"C", at(26), kNoTime}});
  finish();
  EXPECT_THAT(found(question("A", "C")), IsEmpty());
}

TEST_F(planning, leaves_not_before_the_time_given) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  run("G2", {{"A", kNoTime, at(10)}, {"B", at(11), kNoTime}});
  finish();
  auto q = question("A", "B");
  EXPECT_THAT(found(q), ElementsAre("G1 A-B", "G2 A-B"));
  q.not_before = schedule.day_start(q.date) + seconds{at(8)} + milliseconds{1};
  EXPECT_THAT(found(q), ElementsAre("G2 A-B"));
  q.not_before = schedule.day_start(q.date + 1);
  EXPECT_THAT(found(q), IsEmpty());
}

TEST_F(planning, ignores_stations_that_do_not_exist) {
  run("G1", {{"A", kNoTime, at(8)}, {"B", at(9), kNoTime}});
  finish();
  EXPECT_THAT(found({.from = {station_id{77}}, .to = {station_id{1}}, .date = day(kDate)}),
              IsEmpty());
  EXPECT_THAT(found({.from = {}, .to = {}, .date = day(kDate)}), IsEmpty());
}

// A small country by chance: loops, closed doors, nights, cities, two time zones.
struct country {
  explicit country(std::uint64_t seed, std::string const& zone) : random{seed} {
    auto builder = timetable_builder{nullptr, formation_catalog::built_in(), merge_rule::none};
    builder.set_operator_zone(zone);
    for (auto i = 0; i < 9; ++i) {
      auto s = station{};
      s.code = s.name = std::string(1, static_cast<char>('A' + i));
      s.city = i < 5 ? std::string{"city"} + static_cast<char>('0' + i / 2) : "";
      builder.add_station(s);
    }
    for (auto i = 0; i < 30; ++i) {
      add_run(builder, "R" + std::to_string(i), i % 5 == 0 ? "Asia/Tokyo" : zone);
    }
    schedule = test::finished(builder);
    rules.wait_max = seconds{3600 * (4 + below(14))};
    rules.duration_max = seconds{3600 * (24 + below(60))};
    rules.between_stations = seconds{60 * below(180)};
    for (auto i = 0; i < 2; ++i) {
      rules.rows.push_back({station_id(below(9)), station_id(below(9)), seconds{below(7'200)}});
    }
    rules.rows.push_back({station_id(below(9)), station_id(below(9)), std::nullopt});
  }

  std::uint32_t below(std::uint32_t n) { return static_cast<std::uint32_t>(random.below(n)); }

  void add_run(timetable_builder& builder, std::string const& name, std::string const& zone) {
    auto draft = run_draft{};
    draft.key = draft.number = name;
    draft.zone = builder.zone(zone);
    draft.days = calendar{
        static_cast<std::uint8_t>(0x7F & ~below(64)), day("2026-01-01"), day("2027-12-31"), {}, {}};
    auto const minutes = [this](std::uint32_t n) {
      return static_cast<std::int32_t>(below(n)) * 300;
    };
    auto time = minutes(288);
    for (auto stops = 2 + below(5); stops > 0; --stops) {
      auto const leaves = time + minutes(8);
      draft.calls.push_back(
          {station_id(below(9)), time, leaves, kNoDistance, below(6) != 0, below(6) != 0});
      time = leaves + minutes(below(4) == 0 ? 150 : 40);
    }
    test::add(builder, std::move(draft));
  }

  // Within a square of about 700 m, so that some are a walk apart and others are not.
  void add_locations() {
    for (auto& each : schedule.stations) {
      if (below(8) != 0) {
        each.location = {.latitude = 30 + below(70) * 1e-4, .longitude = 110 + below(70) * 1e-4};
      }
    }
    schedule.build_index();
  }

  void add_station_zones() {
    constexpr auto kZones =
        std::array{"", "America/Vancouver", "Pacific/Kiritimati", "Europe/Berlin"};
    for (auto& each : schedule.stations) {
      each.zone = kZones.at(below(kZones.size()));
    }
    schedule.build_index();
  }

  // Each service is two trips, on alternate weekdays.
  void add_transfers() {
    auto table = transfer_table{};
    for (auto const weekdays : {0x55U, 0x2AU, below(128)}) {
      table.calendars.push_back(
          {static_cast<std::uint8_t>(weekdays), day("2026-01-01"), day("2027-12-31"), {}, {}});
    }
    for (auto const& s : schedule.services) {
      for (auto const days : {0U, 1U}) {
        auto trip = transfer_trip{.service = s.id,
                                  .days = days,
                                  .trip = static_cast<std::uint32_t>(table.trips.size() + 1),
                                  .route = 1 + below(3)};
        while (trip.platforms.size() < s.calls.size()) {
          trip.platforms.push_back(below(3));
        }
        table.trips.push_back(std::move(trip));
      }
    }
    for (auto i = 0; i < 150; ++i) {
      table.rules.push_back(random_rule(table));
    }
    while (table.links.size() < 100) {
      if (auto link = random_link(table); has_short_wait(table, link)) {
        table.links.push_back(std::move(link));
      }
    }
    table.sort();
    schedule.transfers = std::make_shared<transfer_table const>(std::move(table));
  }

  transfer_rule random_rule(transfer_table const& table) {
    auto const side = [&](station_id at) {
      auto const kind = below(3);
      auto out = transfer_end{.station = at, .platform = below(2) * below(3)};
      out.route = kind == 1 ? 1 + below(3) : 0;
      out.trip = kind == 2 ? 1 + below(static_cast<std::uint32_t>(table.trips.size())) : 0;
      return out;
    };
    auto const from = station_id(below(9));
    auto const to = below(4) == 0 ? station_id(below(9)) : from;
    auto const times = std::array{0, transfer_rule::kDefaultTime, transfer_rule::kForbidden,
                                  static_cast<std::int32_t>(below(72)) * 300};
    return {side(from), side(to), times.at(below(times.size()))};
  }

  bool has_short_wait(transfer_table const& table, through_link const& link) const {
    auto const date = day(kDate);
    auto const wait =
        schedule.departs_at(*schedule.find(table.trips[link.to].service),
                            date + (link.next_day ? 1 : 0), link.to_stop) -
        schedule.arrives_at(*schedule.find(table.trips[link.from].service), date, link.from_stop);
    return wait >= seconds{0} && wait <= std::chrono::hours{2};
  }

  through_link random_link(transfer_table const& table) {
    auto const trips = static_cast<std::uint32_t>(table.trips.size());
    auto const stop_of = [&](std::uint32_t trip) {
      auto const& calls = schedule.services[position(table.trips[trip].service)].calls;
      return static_cast<stop_index>(below(static_cast<std::uint32_t>(calls.size())));
    };
    auto out = through_link{.from = below(trips), .to = below(trips)};
    out.from_stop = stop_of(out.from);
    out.to_stop = stop_of(out.to);
    out.next_day = below(3) == 0;
    if (below(3) == 0) {
      out.unless = {2};
    }
    return out;
  }

  journey_question ask(service_day date) {
    auto out = journey_question{.from = {}, .to = {}, .date = date, .changes_max = below(4)};
    for (auto i = below(2) + 1; i > 0; --i) {
      out.from.push_back(station_id(below(9)));
      out.to.push_back(station_id(below(9)));
    }
    if (below(3) == 0) {
      out.not_before = schedule.day_start(date) + seconds{below(86'400)};
    }
    return out;
  }

  test::seeded_rng random;
  timetable schedule;
  change_rules rules;
};

// Some stretches are sold out by chance: a short one may be while a longer one is not.
leg_filter sold_out(std::uint32_t percent, std::uint64_t salt) {
  return [=](departure_id id, stop_index from, stop_index to) {
    auto random =
        test::seeded_rng{salt ^ (std::hash<departure_id>{}(id) * 31 +
                                 std::to_underlying(from) * 1'000'003ULL + std::to_underlying(to))};
    return random.below(100) >= percent;
  };
}

void compare_countries(std::string const& zone, service_day date, std::uint64_t seeds) {
  auto journeys = std::size_t{0};
  auto changing = std::size_t{0};
  for (auto seed = std::uint64_t{1}; seed <= seeds; ++seed) {
    auto land = country{seed, zone};
    auto const plan = planner{land.schedule, land.rules};
    auto exact = test::exact_journeys{land.schedule, land.rules, date};
    for (auto n = 0; n < 6; ++n) {
      auto const q = land.ask(date);
      auto const filter =
          n % 2 == 0 ? leg_filter{} : sold_out(static_cast<std::uint32_t>(30 * (seed % 3)), seed);
      auto const got = plan(q, filter);
      auto const values = test::values_of(got);
      ASSERT_EQ(values, exact(q, filter)) << "country " << seed << ", question " << n;
      if (n < 2 && q.changes_max < 3) {
        ASSERT_EQ(values, test::best_by_trying_all(land.schedule, land.rules, q, filter))
            << "country " << seed << ", question " << n;
      }
      for (auto const& j : got) {
        ASSERT_EQ(test::wrong_with(j, land.schedule, land.rules, q, filter), "");
        journeys += 1;
        changing += j.changes() > 0 ? 1 : 0;
      }
    }
  }
  EXPECT_GT(journeys, seeds * 4);
  EXPECT_GT(changing, seeds);
}

TEST(planning_by_exact_search, agrees_on_common_days) {
  compare_countries("Asia/Shanghai", day("2026-11-22"), 300);
}

TEST(planning_by_exact_search, agrees_when_clocks_change) {
  compare_countries("Europe/Berlin", day("2026-03-29"), 60);
  compare_countries("America/Toronto", day("2026-10-31"), 60);
}

TEST(planning_by_exact_search, agrees_with_walks_between_stations) {
  auto const date = day(kDate);
  auto changed_by_walks = 0;
  for (auto seed = std::uint64_t{1}; seed <= 120; ++seed) {
    auto land = country{seed, "Asia/Shanghai"};
    auto const has_transfers = seed % 3 == 0;
    if (has_transfers) {
      land.add_transfers();
    }
    auto const plain = land.schedule;
    land.add_locations();
    auto const plan = planner{land.schedule, land.rules};
    auto exact = test::exact_journeys{land.schedule, land.rules, date};
    for (auto n = 0; n < 4; ++n) {
      auto q = land.ask(date);
      auto const tries_all = has_transfers || n < 2;
      q.changes_max = !tries_all ? 4 : n == 0 ? 2 : 1;
      auto const filter = n % 2 == 0 ? leg_filter{} : sold_out(30, seed);
      auto const got = plan(q, filter);
      auto const values = test::values_of(got);
      ASSERT_EQ(values, tries_all ? test::best_by_trying_all(land.schedule, land.rules, q, filter)
                                  : exact(q, filter))
          << "country " << seed << ", question " << n;
      for (auto const& journey : got) {
        ASSERT_EQ(test::wrong_with(journey, land.schedule, land.rules, q, filter), "");
      }
      changed_by_walks += values != test::values_of(planner{plain, land.rules}(q, filter)) ? 1 : 0;
    }
  }
  EXPECT_GT(changed_by_walks, 100);
}

// Half of the trains are up to four hours late, a quarter up to two hours early. They lose more
// time at each stop.
class random_delays final : public known_delays {
 public:
  seconds arrival_delay(train_stop where) const override {
    auto random = test::seeded_rng{std::hash<departure_id>{}(where.departure)};
    if (random.below(2) == 0) {
      return random.below(2) == 0 ? seconds{}
                                  : std::chrono::minutes{position(where.stop) * 5} -
                                        std::chrono::minutes{random.below(120)};
    }
    return std::chrono::minutes{random.below(240) + position(where.stop) * 5};
  }
  seconds departure_delay(train_stop where) const override { return arrival_delay(where); }
  bool is_missed(seconds scheduled, seconds expected) const override {
    return expected < std::min(scheduled, seconds{1800});
  }
};

TEST(planning_by_exact_search, agrees_when_trains_are_late_or_early) {
  auto const delays = random_delays{};
  auto replanned = 0;
  for (auto seed = std::uint64_t{1}; seed <= 80; ++seed) {
    auto land = country{seed, "Asia/Shanghai"};
    if (seed % 2 == 0) {
      land.add_station_zones();
      land.add_transfers();
    }
    auto const plan = planner{land.schedule, land.rules};
    for (auto n = 0; n < 4; ++n) {
      auto q = land.ask(day(kDate));
      q.changes_max = n == 0 ? 2 : 1;
      auto const on_time = test::values_of(plan(q, {}));
      q.delays = &delays;
      auto const got = plan(q, {});
      ASSERT_EQ(test::values_of(got, &delays),
                test::best_by_trying_all(land.schedule, land.rules, q, {}))
          << "country " << seed << ", question " << n;
      replanned += test::values_of(got) != on_time ? 1 : 0;
    }
  }
  EXPECT_GT(replanned, 40);
}

TEST(planning_by_exact_search, agrees_with_transfer_rules_through_trains_and_station_zones) {
  auto const date = day("2026-10-31");
  auto on_board = 0;
  auto changed_by_feed = 0;
  for (auto seed = std::uint64_t{1}; seed <= 150; ++seed) {
    auto land = country{seed, "America/Toronto"};
    land.add_station_zones();
    auto const plain = land.schedule;
    land.add_transfers();
    auto const plan = planner{land.schedule, land.rules};
    for (auto n = 0; n < 4; ++n) {
      auto q = land.ask(date);
      q.changes_max = n == 0 ? 2 : 1;
      auto const filter = n % 2 == 0 ? leg_filter{} : sold_out(30, seed);
      auto const got = plan(q, filter);
      auto const values = test::values_of(got);
      ASSERT_EQ(values, test::best_by_trying_all(land.schedule, land.rules, q, filter))
          << "country " << seed << ", question " << n;
      changed_by_feed += values != test::values_of(planner{plain, land.rules}(q, filter)) ? 1 : 0;
      for (auto const& journey : got) {
        auto const& legs = journey.legs;
        ASSERT_EQ(test::wrong_with(journey, land.schedule, land.rules, q, filter), "");
        if (legs.size() > 1 && stays_on_board(land.schedule, {legs[0].departure, legs[0].to},
                                              {legs[1].departure, legs[1].from})) {
          ++on_board;
        }
      }
    }
  }
  EXPECT_GT(changed_by_feed, 100);
  EXPECT_GT(on_board, 10);
}

}  // namespace
}  // namespace chepiao
