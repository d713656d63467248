#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "catalog/fare/passenger_types.h"
#include "catalog/timetable/transfer_table.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_store.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_list.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/catalog_difference.h"
#include "planning/catalog_versions/empty_bundle.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "test/support/seeded_rng.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

namespace json = boost::json;

struct sample {
  char const* collection;
  char const* key;
  char const* body;
};

// An entity of each collection.
constexpr auto kSamples = std::to_array<sample>({
    {"network", "", R"({"name":"Coast \"line\"\\","currency":"CNY","zone":"Europe/Berlin"})"},
    {"stations", "A",
     R"({"name":"Aton","other_names":["阿顿"],"latitude":52.52513,"longitude":13.4})"},
    {"stations", "B~2F\"1~2C", R"({"name":"Bton","zone":"Europe/London"})"},
    {"stations", "C", R"({"name":"Cton"})"},
    {"transfer-times", "A,B~2F\"1~2C", R"({"minutes":8})"},
    {"transfer-times", "A,C", R"({"allowed":false})"},
    {"sale-times", "A", R"({"time":"08:30"})"},
    {"classes", "deck", R"({"name_zh":"甲板","name_en":"Deck","standing_percent":5})"},
    {"coach-layouts", "D",
     R"({"blocks":[{"class":"deck","letters":"A-B","rows":2,"missing":["1A"]}]})"},
    {"formations", "ferry", R"({"coaches":[{"type":"D","number":"7"},{"type":"CA"}]})"},
    {"formation-rules", "", R"({"default":"ferry","rules":[{"kind":"F*","formation":"ferry"}]})"},
    {"calendars", "week", R"({"weekdays":[1,2,3,4,5],"from":"2027-01-01","added":["2027-01-09"]})"},
    {"services", "F1", R"({"numbers":["F1"],"formation":"ferry","calendar":"week","stops":[
       {"station":"A","depart":"08:00","km":0},{"station":"C","arrive":"25:00:30","km":9.5}]})"},
    {"services", "F2", R"({"numbers":["F2"],"kind":"F","formation":"ferry","days":"Sat","stops":[
       {"station":"C","depart":"08:00"},{"station":"B/\"1,","arrive":"09:00","alights":true}]})"},
    {"departures", "F1,2027-01-09", R"({"formation":"bus45"})"},
    {"departures", "F2,2027-01-09", R"({"runs":false})"},
    {"fare-settings", "", R"({"rounding_step":10})"},
    {"fare-rules", "",
     R"({"multiplier":[{"group":"season","permille":1200,"classes":["deck"],
         "departs":{"from":"06:00","until":"09:00"}}],
       "passenger_rule":[{"type":"student","percent":75,"parts":{"fees":100}}],
       "executed":{"cap_percent":150}})"},
    {"fares", "A,C,deck", R"({"amount":1200})"},
    {"rates", "deck,F", R"({"minor_per_1000_km":9000,"minimum":100})"},
    {"discounts", "child", R"({"percent":40})"},
    {"areas", "inner", R"({"stations":["A"]})"},
    {"areas", "outer", R"({"stations":["C","A"]})"},
    {"area-fares", "outer,,,student", R"({"amount":300})"},
    {"bands", "deck,,lower", R"({"rows":[{"km_from":1,"km_to":5,"amount":50},
       {"km_from":6,"km_to":9,"parts":{"seat":60,"fees":5}}]})"},
    {"passenger-types", "senior",
     R"({"name_en":"Senior","percent":70,"age_min":65,"proof_en":"ID","needs_companion":false})"},
    {"products", "saver", R"({"name_en":"Saver \"70\"","percent":70,"capacity":10,"kinds":[],
       "passenger_types":["senior"],"sold_until":"2027-06-01"})"},
    {"products", "ten", R"({"kind":"pass","amount":12000,"rides":10,"valid_days":180,
       "classes":["deck"],"stations":["C","A"],"areas":["outer"]})"},
    {"product-order", "", R"({"codes":["ten","saver"]})"},
    {"order-discounts", "", R"({"return_percent":10,"group":[{"passengers_min":6,"percent":15}]})"},
    {"festivals", "regatta", R"({"periods":[{"from":"2027-06-01","until":"2027-06-03"}]})"},
    {"rule-sets", "10", R"({"name":"Flexible","valid_from":"2027-01-01","refund":{"tiers":[
       {"at_least":"1h","percent":3}]},"change":{"festival":"regatta","tiers":[{"percent":0}]}})"},
    {"quotas", "",
     R"({"plan":[{"name":"p","version":1,"protect":[{"boards_at":["A"],"seats":1}]}]})"},
    {"invoice-terms", "",
     R"({"seller":{"name":"x\"\n[y]"},"tax":[{"from":"2020-01-01","permille":70}]})"},
    {"selling-settings", "", R"({"hold-seconds":90,"children":"alone"})"},
});

class catalog_drafts : public testing::Test {
 protected:
  catalog_drafts() {
    for (auto const& each : kSamples) {
      put(each.collection, each.key, each.body);
    }
  }

  draft_view view() const { return {base, edits, now}; }

  draft_result<void> try_write(std::string_view name, std::string_view segment, entity_value body) {
    auto const& of = collection_named(name);
    auto const key = TRY(view().key_of(of, segment));
    if (auto const edit = TRY(view().edit(of, key, std::move(body)))) {
      edits[{std::string{name}, key}] = *edit;
    } else {
      edits.erase({std::string{name}, key});
    }
    return {};
  }
  void write(std::string_view name, std::string_view segment, entity_value body) {
    EXPECT_EQ(code_of(try_write(name, segment, std::move(body))), "accepted") << name << segment;
  }
  void put(std::string_view name, std::string_view key, std::string_view body) {
    write(name, key, json::parse(body).as_object());
  }
  void remove(std::string_view name, std::string_view key) { write(name, key, std::nullopt); }

  json::object show(std::string_view name, std::string_view key) const {
    return view()
        .show(collection_named(name), view().key_of(collection_named(name), key).value())
        .value();
  }

  // Through the files, whose reader checks that the lists fit together.
  void activate() {
    save_bundle(files, folder.path(), view().build().value());
    base = load_bundle(files, folder.path());
    edits.clear();
    EXPECT_TRUE(text_problems(base).empty());
  }

  bool runs(std::string_view key, std::string_view date) const {
    auto const* const run = view().base().service_with_key(key);
    return run != nullptr && base.schedule->runs({run->id, parse_service_day(date).value()});
  }

  static std::string_view code_of(auto const& outcome) {
    return outcome ? "accepted" : row_of(outcome.error().why.code).wire_code;
  }

  instant now = parse_rfc3339("2026-12-01T12:00:00+01:00").value();
  system_io files;
  test::temporary_folder folder;
  catalog_bundle base = empty_bundle();
  draft_edits edits;
};

TEST_F(catalog_drafts, read_each_entity_after_activation_as_it_was_written) {
  auto tags = std::vector<json::value>{};
  for (auto const& each : kSamples) {
    tags.push_back(show(each.collection, each.key).at("etag"));
  }
  // The choice of a preset is carried out, and not kept.
  auto network = view().find("network", {}).value();
  network.erase("preset");
  tags.front() = entity_tag(network);
  activate();
  for (auto i = std::size_t{0}; i < kSamples.size(); ++i) {
    auto const shown = show(kSamples[i].collection, kSamples[i].key);
    EXPECT_EQ(shown.at("etag"), tags[i]) << shown;
    write(kSamples[i].collection, kSamples[i].key, shown);
    EXPECT_TRUE(edits.empty()) << "sending back what was read is no change: " << shown;
  }
}

TEST_F(catalog_drafts, share_the_parts_that_they_do_not_change) {
  activate();
  put("fares", "A,C,deck", R"({"amount":1300})");
  auto const built = view().build().value();
  EXPECT_EQ(built.schedule, base.schedule);
  EXPECT_EQ(built.rules, base.rules);
  ASSERT_EQ(built.prices->pairs.size(), 1U);
  EXPECT_EQ(built.prices->pairs[0].amount, minor_units{1300});
}

TEST_F(catalog_drafts, refuse_a_contradictory_product_at_its_field_in_both_languages) {
  struct wrong {
    sample edit;
    char const* field;
  };
  constexpr auto kWrong = std::to_array<wrong>({
      {{"products", "x", R"({"default":true,"capacity":5})"}, "capacity"},
      {{"products", "x", R"({"default":true,"on_sale":false})"}, "on_sale"},
      {{"products", "x", R"({"kind":"pass","amount":5})"}, "valid_days"},
      {{"products", "x", R"({"kind":"gift_card"})"}, "amount"},
      {{"products", "x", R"({"kind":"extra","capacity":1,"per_ticket_max":2})"}, "per_ticket_max"},
      {{"products", "x", R"({"rides":10})"}, "rides"},
      {{"products", "x", R"({"stations":["A"]})"}, "stations"},
      {{"products", "x", R"({"stations":["A","Z"]})"}, "stations[1]"},
      {{"products", "x", R"({"passenger_types":["junior"]})"}, "passenger_types[0]"},
      {{"products", "saver", R"({"sold_from":"2027-02-01","sold_until":"2027-01-01"})"},
       "sold_until"},
      {{"products", "Saver", "{}"}, "code"},
      {{"products", "standard", "{}"}, "code"},
      {{"order-discounts", "",
        R"({"group":[{"passengers_min":4,"percent":9},{"passengers_min":6,"percent":8}]})"},
       "group[1].percent"},
      {{"passenger-types", "youth", R"({"percent":80,"age_min":26,"age_max":25})"}, "age_max"},
      {{"passenger-types", "Youth", R"({"percent":80})"}, "type"},
      {{"passenger-types", "child", R"({"percent":41})"}, "percent"},
      {{"rule-sets", "11", R"({"name":"x","valid_from":"2027-01-01","products":["savr"]})"},
       "products"},
  });
  auto const before = edits;
  for (auto const& [edit, field] : kWrong) {
    auto const outcome = try_write(edit.collection, edit.key, json::parse(edit.body).as_object());
    ASSERT_EQ(code_of(outcome), "invalid_field") << edit.body;
    EXPECT_EQ(outcome.error().why.field, field) << edit.body;
    EXPECT_FALSE(outcome.error().cause_zh.starts_with("取值不正确")) << outcome.error().cause_zh;
  }
  EXPECT_EQ(edits, before);
}

TEST_F(catalog_drafts, refuse_the_thirteenth_fare) {
  for (auto i = 1; i < 12; ++i) {
    put("products", "f" + std::to_string(i), "{}");
  }
  auto const outcome = try_write("products", "a", json::object{});
  ASSERT_FALSE(outcome);
  EXPECT_EQ(outcome.error().why.field, "code");
  put("products", "a", R"({"kind":"extra"})");
}

TEST_F(catalog_drafts, keep_what_products_use) {
  for (auto const& [name, key] : {std::pair{"passenger-types", "senior"},
                                  {"passenger-types", "adult"},
                                  {"passenger-types", "student"}}) {
    EXPECT_EQ(code_of(try_write(name, key, std::nullopt)), "entity_in_use") << key;
  }
  activate();
  auto without_type = *base.prices;
  without_type.categories.clear();
  base.prices = std::make_shared<tariff const>(without_type);
  auto const problems = text_problems(base);
  ASSERT_EQ(problems.size(), 1U);
  EXPECT_EQ(problems[0].field, "saver.passenger_types");
}

TEST_F(catalog_drafts, offer_the_passenger_types_that_they_list) {
  auto const offered = [&] {
    activate();
    auto out = std::string{};
    for (auto const& type : offered_passenger_types(*base.prices)) {
      out += type.name.code + std::to_string(type.percent) + ' ';
    }
    return out;
  };
  edits.clear();
  for (auto const* const type : {"child", "student", "disabled"}) {
    put("passenger-types", type, R"({"percent":60})");
  }
  EXPECT_EQ(offered(), "adult100 child60 student60 disabled60 ");
  EXPECT_TRUE(base.prices->categories.empty()) << "a percentage describes no type";
  remove("passenger-types", "disabled");
  EXPECT_EQ(offered(), "adult100 child60 student60 ");
  put("passenger-types", "senior", R"({"percent":70})");
  put("passenger-types", "child", R"({"percent":100})");
  EXPECT_EQ(offered(), "adult100 child100 student60 senior70 ");
  remove("passenger-types", "senior");
  EXPECT_EQ(offered(), "adult100 child100 student60 ");
}

TEST_F(catalog_drafts, name_the_products_that_they_change) {
  auto const listed = [](changed_items const& items) {
    auto out = std::vector<std::string>{};
    for (auto const& each : items.listed) {
      out.push_back("+-~"[std::to_underlying(each.change)] + each.key);
      for (auto const& field : each.fields) {
        out.back() += ' ' + field;
      }
    }
    return out;
  };
  using names = std::vector<std::string>;
  activate();
  put("products", "bike", R"({"kind":"extra","amount":900})");
  put("products", "saver", R"({"name_en":"Saver \"70\"","percent":60,"capacity":10,
      "sold_until":"2027-06-01"})");
  remove("products", "ten");
  put("order-discounts", "", R"({"return_percent":5})");
  put("passenger-types", "senior",
      R"({"name_en":"Senior","percent":70,"age_min":67,"proof_en":"ID","needs_companion":false})");
  EXPECT_EQ(show("product-order", "").at("codes"), json::parse(R"(["saver","bike"])"));
  auto const d = difference_of(base, view().build().value());
  EXPECT_EQ(listed(d.products), (names{"-ten", "~saver price applies_to", "+bike"}));
  EXPECT_EQ(listed(d.discounts), (names{"-6", "~return price"}));
  EXPECT_EQ(listed(d.passenger_types), names{"~senior ages"});
  EXPECT_TRUE(d.fares.empty());

  remove("products", "bike");
  remove("products", "saver");
  put("order-discounts", "", "{}");
  EXPECT_EQ(view().build().value().products, "");
}

TEST_F(catalog_drafts, keep_the_ids_of_what_they_delete) {
  activate();
  auto const id = show("services", "F2").at("service_id");
  auto const service = show("services", "F2");
  EXPECT_EQ(code_of(try_write("stations", "B~2F\"1~2C", std::nullopt)), "entity_in_use");
  remove("services", "F2");
  remove("transfer-times", "A,B~2F\"1~2C");
  remove("stations", "B~2F\"1~2C");
  remove("areas", "inner");
  activate();
  EXPECT_EQ(list_entities(view(), collection_named("stations"), {}).value().at("total"), 2);
  EXPECT_EQ(show("area-fares", "outer,,,student").at("amount"), 300);
  put("stations", "B~2F\"1~2C", R"({"name":"Bton again"})");
  write("services", "F2", service);
  activate();
  EXPECT_EQ(show("services", "F2").at("service_id"), id);
  EXPECT_EQ(base.schedule->stations.size(), 3U);
}

TEST_F(catalog_drafts, keep_exceptions_while_their_day_is_in_the_calendar) {
  activate();
  EXPECT_FALSE(runs("F1", "2027-01-09"));
  EXPECT_TRUE(runs("F1@20270109", "2027-01-09"));
  EXPECT_FALSE(runs("F2", "2027-01-09"));
  put("calendars", "week", R"({"weekdays":[6]})");
  put("departures", "F2,2027-01-09", "{}");
  activate();
  EXPECT_TRUE(runs("F1", "2027-01-16"));
  EXPECT_FALSE(runs("F1", "2027-01-09"));
  EXPECT_TRUE(runs("F1@20270109", "2027-01-09"));
  EXPECT_TRUE(runs("F2", "2027-01-09"));
  put("calendars", "week", R"({"weekdays":[7]})");
  activate();
  EXPECT_FALSE(runs("F1@20270109", "2027-01-09"));
  EXPECT_EQ(base.schedule->calendars.size(), 2U);
}

TEST_F(catalog_drafts, keep_a_cancellation_when_an_import_lists_very_many_dates) {
  activate();
  put("departures", "F1,2027-01-11", R"({"runs":false})");
  auto const imported = std::make_shared<timetable>(*base.schedule);
  for (auto& each : imported->calendars) {
    for (auto i = 0; i <= 10'000; ++i) {
      each.added.push_back(parse_service_day("2028-01-01").value() + i);
    }
  }
  base.schedule = imported;
  activate();
  EXPECT_FALSE(runs("F1", "2027-01-11"));
  EXPECT_TRUE(runs("F1", "2027-01-12"));
}

TEST_F(catalog_drafts, redraw_the_formations_of_a_changed_coach) {
  activate();
  put("coach-layouts", "D", R"({"blocks":[{"class":"deck","letters":"A-B","rows":5}]})");
  activate();
  auto const& t = *base.schedule;
  EXPECT_EQ(t.seats_of(t.services[0], t.class_by_code("deck").value())->seats.size(), 10U);
}

TEST_F(catalog_drafts, try_a_new_rule_set_before_the_one_that_it_replaces) {
  activate();
  auto const& t = *base.schedule;
  auto const chosen = [&](std::string_view day) {
    return base.rules->choose(t.services[0], {}, {}, parse_service_day(day).value(), t).id;
  };
  EXPECT_EQ(chosen("2026-12-31"), rule_set_id{2});
  EXPECT_EQ(chosen("2027-01-01"), rule_set_id{10});
  EXPECT_EQ(base.rules->sets.front().id, rule_set_id{3}) << "a set with conditions stays first";
  EXPECT_EQ(base.rules->find(rule_set_id{10})->change.festival, "regatta");
}

TEST_F(catalog_drafts, only_end_a_rule_set_that_has_been_in_force) {
  activate();
  EXPECT_EQ(code_of(try_write("rule-sets", "2", std::nullopt)), "invalid_field");
  auto set = show("rule-sets", "2");
  set["valid_until"] = "2026-12-31";
  write("rule-sets", "2", set);
  set.at("refund").at("minimum") = 1;
  EXPECT_EQ(code_of(try_write("rule-sets", "2", set)), "invalid_field");
  activate();
  EXPECT_EQ(to_text(base.rules->find(rule_set_id{2})->sold.until), "2026-12-31");
}

TEST_F(catalog_drafts, end_a_feeds_transfer_rules_for_a_service_with_other_stops) {
  activate();
  auto schedule = *base.schedule;
  schedule.transfers = std::make_shared<transfer_table const>(transfer_table{
      .calendars = {schedule.calendars[0]},
      .trips = {{.service = service_id{0}, .platforms = {1, 2}}, {.service = service_id{1}}},
      .rules = {},
      .links = {{.from = 0, .to = 1, .from_stop = stop_index{1}}}});
  base.schedule = std::make_shared<timetable const>(std::move(schedule));
  auto service = show("services", "F1");
  service["stops"].as_array().push_back(json::parse(R"({"station":"A","arrive":"26:00"})"));
  write("services", "F1", service);
  activate();
  EXPECT_EQ(base.schedule->transfers->trips.size(), 1U);
  EXPECT_TRUE(base.schedule->transfers->links.empty());
}

TEST_F(catalog_drafts, are_checked_again_on_a_later_version) {
  put("stations", "E", R"({"name":"Eton"})");
  activate();
  put("sale-times", "E", R"({"time":"09:00"})");
  auto const adds_a_use = std::exchange(edits, {});
  remove("stations", "E");
  auto const removes = edits;
  auto const before = base;
  activate();
  edits = adds_a_use;
  EXPECT_EQ(code_of(view().build()), "invalid_field");
  base = before;
  activate();
  edits = removes;
  EXPECT_EQ(code_of(view().build()), "entity_in_use");
}

void each_value(json::value& value, std::function<void(json::value&)> const& visit) {
  auto const descend = [&](json::value& inner) {
    visit(inner);
    each_value(inner, visit);
  };
  if (value.is_array()) {
    std::ranges::for_each(value.get_array(), descend);
  } else if (value.is_object()) {
    std::ranges::for_each(value.get_object(), [&](auto& member) { descend(member.value()); });
  }
}

TEST_F(catalog_drafts, refuse_or_build_whatever_a_field_holds) {
  activate();
  auto const odd =
      json::parse(R"([null, " ", -1, 1e300, 4294967296, "\u0000'\"", [], [null], {}])");
  auto refused = 0;
  for (auto const& each : kSamples) {
    auto body = json::parse(each.body);
    each_value(body, [&](json::value& field) {
      auto const usual = field;
      for (auto const& value : odd.as_array()) {
        field = value;
        edits.clear();
        if (code_of(try_write(each.collection, each.key, body.as_object())) != "accepted") {
          ++refused;
        } else {
          EXPECT_TRUE(text_problems(view().build().value()).empty()) << each.collection << body;
        }
      }
      field = usual;
    });
  }
  EXPECT_GT(refused, 500);
}

TEST_F(catalog_drafts, are_stored_with_their_feeds_and_within_limits) {
  auto random = test::seeded_rng{1};
  auto store = draft_store{files, folder.path(), random};
  auto const feed = store.add_feed("kept");
  auto const orphan = store.request_for(store.add_feed("never saved")).source;
  auto const saved = store.add({.id = {}, .name = "夏季", .feed = feed, .edits = edits}).value();

  auto again = draft_store{files, folder.path(), random};
  EXPECT_FALSE(exists(orphan));
  EXPECT_TRUE(exists(again.request_for(feed).source));
  edits = again.get(saved->id).value()->edits;
  EXPECT_EQ(show("fares", "A,C,deck").at("amount"), 1200);

  auto large = *saved;
  large.edits.begin()->second.value.resize(draft_store::kDraftBytesMax);
  EXPECT_EQ(code_of(again.save(large)), "draft_too_large");
  while (again.list().size() < draft_store::kDraftsMax) {
    ASSERT_TRUE(again.add({.id = {}, .name = "more"}));
  }
  EXPECT_EQ(code_of(again.add({.id = {}, .name = "too many"})), "too_many_drafts");

  std::ofstream{folder.path() / "catalogue" / "drafts" / (saved->id + ".json")} << "{";
  EXPECT_EQ((draft_store{files, folder.path(), random}.list().size()), draft_store::kDraftsMax - 1);
  EXPECT_TRUE(exists(again.request_for(feed).source)) << "the feed of a damaged draft is kept";
}

}  // namespace
}  // namespace chepiao
