#include "catalog/bundle/presets.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "catalog/bundle_import/import_bundle.h"
#include "catalog/export/native_export.h"
#include "catalog/fare/passenger_fare.h"
#include "catalog/fare/passenger_types.h"
#include "catalog/timetable/formations.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_versions/catalog_overrides.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

class presets : public testing::Test {
 protected:
  using feed_files = std::map<std::string, std::string>;

  // `service` is "kind,formation".
  static feed_files line(std::string const& money, std::string const& service = "bus,") {
    return {{"network.toml", "name = \"Line\"\nzone = \"UTC\"\ncurrency = \"" + money + "\"\n"},
            {"stations.csv", "code,name\nA,Alder\nB,Birch\n"},
            {"services.csv", "key,numbers,kind,formation,days\n1,1," + service + ",daily\n"},
            {"stops.csv", "key,sequence,station,arrive,depart,km\n1,1,A,,8:00,0\n1,2,B,9:00,,9\n"}};
  }

  static catalog_bundle import_files(feed_files const& files,
                                     catalog_bundle const* base = nullptr,
                                     import_request request = {}) {
    auto const folder = test::temporary_folder{};
    for (auto const& [name, text] : files) {
      std::ofstream{folder.path() / name} << text;
    }
    request.format = feed_format::native;
    request.source = folder.path();
    request.now = kNow;
    return import_bundle(request, base).bundle;
  }

  static feed_files exported(catalog_bundle const& bundle) {
    auto out = feed_files{};
    for (auto const& each : export_native(bundle)) {
      out[each.name] = each.text;
    }
    return out;
  }

  static std::string_view preset_of(catalog_bundle const& b) { return read_preset(b.preset).code; }
  static sale_limits limits_of(catalog_bundle const& b) { return build_preview(b, {})->limits; }
  static std::vector<std::string> types_of(catalog_bundle const& bundle) {
    auto out = std::vector<std::string>{};
    for (auto const& each : offered_passenger_types(*bundle.prices)) {
      out.push_back(each.name.code);
    }
    return out;
  }

  static void expect_neutral(catalog_bundle const& bundle) {
    auto const limits = limits_of(bundle);
    EXPECT_EQ(limits.student_trips_per_year, 0);
    EXPECT_EQ(limits.child_age_limit, 16);
    EXPECT_EQ(limits.lap_age_limit, 4);
    EXPECT_EQ(limits.passengers_per_order_max, 64);
    EXPECT_EQ(limits.cancellations_per_day_max, 0);
    EXPECT_EQ(limits.identity_documents, sale_limits::identity_rule::optional);
    EXPECT_EQ(limits.vouchers, sale_limits::voucher_rule::off);
    EXPECT_THAT(types_of(bundle), testing::ElementsAre("adult", "child"));
    EXPECT_EQ(share_of_fare(*bundle.prices, minor_units{140}, 90), minor_units{126});
    ASSERT_EQ(bundle.rules->sets.size(), 1U);
    EXPECT_EQ(bundle.rules->sets[0].name, "Standard");
    EXPECT_FALSE(formation_catalog::parse(bundle.formations, "test").has("CR400AF"));
  }

  static void expect_china_railway(catalog_bundle const& bundle) {
    EXPECT_EQ(bundle.preset, "");
    EXPECT_EQ(limits_of(bundle).presale_days, 15);
    EXPECT_EQ(limits_of(bundle).child_age_limit, 14);
    EXPECT_EQ(limits_of(bundle).lap_age_limit, 6);
    EXPECT_EQ(limits_of(bundle).student_trips_per_year, 4);
    EXPECT_EQ(types_of(bundle).size(), 4U);
    EXPECT_EQ(bundle.prices->rounding_step, 50);
    EXPECT_EQ(bundle.rules->sources, rulebook::built_in().sources);
  }

  static draft_result<void> put(catalog_bundle const& base,
                                draft_edits& edits,
                                char const* name,
                                boost::json::object body) {
    auto const view = draft_view{base, edits, kNow};
    edits[{name, {}}] = TRY(view.edit(collection_named(name), {}, std::move(body))).value();
    return {};
  }
  static boost::json::object network(char const* money, boost::json::value const& preset) {
    return {{"name", "Line"}, {"currency", money}, {"zone", "UTC"}, {"preset", preset}};
  }
  static catalog_bundle drafted(catalog_bundle const& base, boost::json::object body) {
    auto edits = draft_edits{};
    EXPECT_TRUE(put(base, edits, "network", std::move(body)));
    return draft_view{base, edits, kNow}.build().value();
  }

  static constexpr auto kNow = instant{} + std::chrono::days{20'800};
};

TEST_F(presets, a_first_import_chooses_by_currency_and_vehicles) {
  expect_china_railway(import_files(line("CNY")));
  auto const coach = import_files(line("EUR"));
  EXPECT_EQ(preset_of(coach), "coach");
  expect_neutral(coach);
  auto const rail = import_files(line("CHF", "IC,"));
  EXPECT_EQ(preset_of(rail), "rail");
  expect_neutral(rail);
}

TEST_F(presets, an_import_takes_the_one_that_is_named) {
  expect_china_railway(import_files(line("EUR"), nullptr, {.preset = "china-railway"}));
  auto files = line("CNY", "D,");
  files["preset.toml"] = "preset = \"rail\"";
  expect_neutral(import_files(files));
  files["preset.toml"] = "preset = \"tram\"";
  EXPECT_THROW(import_files(files), unusable_feed);
}

TEST_F(presets, a_feed_that_names_a_built_in_train_still_imports) {
  auto const files = line("EUR", "G,CR400AF");
  auto const first = import_files(files);
  EXPECT_EQ(limits_of(first).student_trips_per_year, 0);
  for (auto const replaces_all : {false, true}) {
    auto const next = import_files(files, &first, {.replaces_all = replaces_all});
    EXPECT_EQ(next.schedule->formation_of(next.schedule->services.at(0)).seat_count(), 576U);
  }
}

TEST_F(presets, an_existing_installation_in_euros_stays_as_it_is) {
  auto const before = import_files(line("EUR"), nullptr, {.preset = "china-railway"});
  expect_china_railway(import_files(line("EUR"), &before));
  expect_china_railway(import_files(line("EUR"), &before, {.replaces_all = true}));
  expect_china_railway(drafted(before, network("EUR", "coach")));
  auto files = exported(before);
  expect_china_railway(import_files(files));
  files.erase("preset.toml");  // as release 0.1.0 exports
  expect_china_railway(import_files(files));
}

TEST_F(presets, outlive_later_imports_with_their_own_settings_and_fares) {
  auto const first = import_files(line("EUR"));
  auto files = line("EUR");
  files["selling.toml"] = "presale-days = 366";
  files["fares.csv"] = "from,to,class,amount\nA,B,seat,140\n";
  for (auto const replaces_all : {false, true}) {
    auto const next = import_files(files, &first, {.replaces_all = replaces_all});
    expect_neutral(next);
    EXPECT_EQ(limits_of(next).presale_days, 366);
    expect_neutral(import_files(exported(next)));
  }
  files["selling.toml"] = "presale-days = 367";
  EXPECT_EQ(text_problems(import_files(files, &first)).size(), 1U);
}

TEST_F(presets, an_export_keeps_a_rounding_step_of_50) {
  auto files = line("EUR");
  files["fares.csv"] = "from,to,class,amount\nA,B,seat,140\n";
  files["fares.toml"] = "rounding_step = 50";
  EXPECT_EQ(import_files(exported(import_files(files))).prices->rounding_step, 50);
}

TEST_F(presets, later_rules_extend_those_of_the_preset) {
  auto const first = import_files(line("EUR"));
  auto files = line("EUR");
  files["rules.toml"] =
      "extends = \"built-in\"\n[[set]]\nid = 10\nname = \"Own\"\nvalid_from = 2030-01-01\n";
  auto const next = import_files(files, &first);
  ASSERT_EQ(next.rules->sets.size(), 2U);
  EXPECT_EQ(next.rules->sets[1].name, "Standard");
  EXPECT_EQ(import_files(files, &next).rules->sources, next.rules->sources);
}

TEST_F(presets, neutral_formations_have_the_seats_of_the_built_in_ones) {
  auto const build = [](formation_catalog const& from, std::string_view name) {
    auto const made = from.build(name, [](std::string_view) { return place_class_id{}; });
    auto labels = std::vector<std::string>{};
    for (auto const& each : made.classes.at(0).seats) {
      labels.push_back(each.label);
    }
    return labels;
  };
  for (auto const& preset : catalog_presets()) {
    auto const defined = formation_catalog::parse(preset.formations, "test");
    EXPECT_FALSE(defined.has_own_rules());
    for (auto const name : defined.names()) {
      EXPECT_EQ(build(defined, name), build(formation_catalog::built_in(), name));
    }
  }
}

TEST_F(presets, a_first_draft_starts_from_the_preset_of_its_network) {
  expect_china_railway(drafted(empty_bundle(), network("CNY", nullptr)));
  expect_china_railway(drafted(empty_bundle(), network("EUR", "china-railway")));
  expect_neutral(drafted(empty_bundle(), network("EUR", nullptr)));
  auto const coach = drafted(empty_bundle(), network("CNY", "coach"));
  EXPECT_EQ(preset_of(coach), "coach");
  expect_neutral(coach);
  auto edits = draft_edits{};
  EXPECT_FALSE(put(empty_bundle(), edits, "network", network("EUR", "tram")));
}

TEST_F(presets, keep_the_edits_that_a_draft_had_before) {
  auto edits = draft_edits{};
  ASSERT_TRUE(put(empty_bundle(), edits, "fare-settings", {{"rounding_step", 10}}));
  ASSERT_TRUE(put(empty_bundle(), edits, "network", network("EUR", nullptr)));
  auto const made = draft_view{empty_bundle(), edits, kNow}.build().value();
  EXPECT_EQ(made.prices->rounding_step, 10);
  EXPECT_EQ(preset_of(made), "rail");
}

}  // namespace
}  // namespace chepiao
