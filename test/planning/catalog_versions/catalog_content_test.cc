#include <chrono>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "planning/catalog_versions/catalog_difference.h"
#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "planning/catalog_versions/succession.h"
#include "test/support/world_catalog.h"

namespace chepiao {
namespace {

using namespace std::chrono_literals;
using text_list = std::vector<std::string>;

constexpr auto kContentNow = instant{std::chrono::sys_days{2026y / 11 / 22}};

// G1 runs from A to B. With `extra`, it leaves later and G2 runs on to a new station.
catalog_bundle network(bool extra = false) {
  auto world = test::small_world{};
  world.add({.number = "G1",
             .stops = {"A", "B"},
             .classes = {{"second", 10}},
             .departs_s = extra ? 9 * 3600 : 8 * 3600});
  if (extra) {
    world.add({.number = "G2", .stops = {"B", "C"}, .classes = {{"second", 10}}});
  }
  world.prices.pairs = {{.kind = "",
                         .from = station_id{0},
                         .to = station_id{1},
                         .amount = minor_units{extra ? 2100 : 2000}}};
  world.finish();
  return test::snapshot_of(world).content;
}

text_list places_of(std::vector<catalog_problem> const& problems) {
  auto out = text_list{};
  for (auto const& each : problems) {
    out.push_back(each.part + "/" + each.field + "/" + each.code);
  }
  return out;
}

TEST(catalog_content, problems_name_the_part_and_field) {
  auto content = network();
  content.quotas = "\n\nnot toml";
  content.sale_times = "station,time\nNOWHERE,08:00\n";
  content.settings = "hold-seconds = 0\nchildren = 'never'\npresale_days = 3\nunpaid = 'counted'\n";
  EXPECT_EQ(places_of(text_problems(content)),
            (text_list{"quotas/line 3/bad_quotas", "sale_times/line 2/sale_times",
                       "settings/children/bad_settings", "settings/hold-seconds/bad_settings",
                       "settings/presale_days/bad_settings"}));
  EXPECT_EQ(places_of(succession_problems(network(true), network(), kContentNow)),
            (text_list{"timetable/stations/ids_dropped", "timetable/services/ids_dropped"}));
}

TEST(catalog_content, overrides_go_first_and_skip_unknown_stations) {
  auto content = network();
  auto const& stations = content.schedule->stations;
  content.settings =
      "hold-seconds = 60\npresale-days = 30\nfee-free-shift-minutes = 45\ndocuments = 'any'\n";
  content.sale_times = "station,time\n" + stations[0].code + ",08:00\n";
  EXPECT_EQ(build_snapshot(content, {}, {}, {})->limits.sale_times, (std::vector<seconds>{8h, 0h}));

  auto overrides = catalog_overrides{.sale_times = {{{stations[1].code, 9h}, {"GONE", 10h}}}};
  overrides.settings.set("hold-seconds", 600);
  auto const limits = build_snapshot(content, {}, {}, overrides)->limits;
  EXPECT_EQ(limits.hold_time, 600s);
  EXPECT_EQ(limits.presale_days, 30);
  EXPECT_EQ(limits.fee_free_shift, 45min);
  EXPECT_EQ(limits.documents, sale_limits::document_rule::any_journeys);
  EXPECT_EQ(limits.sale_times, (std::vector<seconds>{0h, 9h}));
  EXPECT_EQ(overrides.names(), (text_list{"sale_times", "settings.hold-seconds"}));
}

TEST(catalog_content, difference_names_trains_stations_and_fares) {
  EXPECT_TRUE(difference_of(network(), network()).empty());
  auto const d = difference_of(network(), network(true));
  ASSERT_EQ(d.services.listed.size(), 2U);
  EXPECT_EQ(d.services.listed[0].name, "G1");
  EXPECT_EQ(d.services.listed[0].fields, text_list{"times"});
  EXPECT_EQ(d.services.listed[1].change, changed_item::kind::added);
  EXPECT_EQ(d.stations.listed.at(0).name, "C");
  ASSERT_EQ(d.fares.listed.size(), 1U);
  EXPECT_EQ(d.fares.listed[0].amount_before, minor_units{2000});
  EXPECT_EQ(d.fares.listed[0].amount_after, minor_units{2100});
}

TEST(catalog_content, rollback_keeps_ids_and_rule_sets_that_came_into_force) {
  auto in_force = network(true);
  auto rules = *in_force.rules;
  rules.sets.push_back(rules.sets.front());
  rules.sets.back().id = rule_set_id{100};
  rules.sets.back().sold.from = service_day{0};
  in_force.rules = std::make_shared<rulebook const>(std::move(rules));

  auto const back = rolled_back(network(), in_force, kContentNow);
  EXPECT_EQ(places_of(succession_problems(in_force, back, kContentNow)), text_list{});
  EXPECT_NE(back.rules->find(rule_set_id{100}), nullptr);
  EXPECT_EQ(back.schedule->find(service_id{1}), nullptr);
  auto const d = difference_of(network(), back);
  EXPECT_TRUE(d.stations.empty() && d.services.empty() && d.fares.empty());
  EXPECT_EQ(difference_of(in_force, back).stations.removed, 1U);
}

}  // namespace
}  // namespace chepiao
