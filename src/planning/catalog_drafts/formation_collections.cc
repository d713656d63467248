#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "catalog/timetable/formations.h"
#include "catalog/timetable/known_names.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/toml_json.h"

// The parts of formations.toml.

namespace chepiao {
namespace {

// A list of named tables in that file.
class formation_file_collection : public collection {
 public:
  formation_file_collection(shape s, table_list tables)
      : collection{std::move(s)}, tables_{tables} {}

  void each(base_catalog const& base, visitor const& visit) const final {
    for (auto const& table : base.formations().at(tables_.list).as_array()) {
      visit({tables_.name_of(table)},
            text_in(table.as_object(), "zh") + ' ' + text_in(table.as_object(), "en"));
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const final {
    auto const* const table = tables_.find(base.formations(), key[0]);
    return table == nullptr ? entity_value{} : value_of(*table);
  }

  void remove(catalog_editor& out, entity_key const& key) const final {
    tables_.remove(out.formations(), key[0]);
  }

 private:
  virtual boost::json::object value_of(boost::json::object const& table) const = 0;

  table_list tables_;
};

class class_collection final : public formation_file_collection {
 public:
  class_collection()
      : formation_file_collection{{.name = "classes", .key_fields = {"code"}}, kClassTables} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"name_zh", "name_en", "standing_percent"}));
    return boost::json::object{{"name_zh", TRY(in.required_text("name_zh"))},
                               {"name_en", TRY(in.required_text("name_en"))},
                               {"standing_percent", TRY(in.number("standing_percent", 0, 100, 0))}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    kClassTables.put(out.formations(), {{"code", key[0]},
                                        {"zh", value.at("name_zh")},
                                        {"en", value.at("name_en")},
                                        {"standing_percent", value.at("standing_percent")}});
    return {};
  }

 private:
  boost::json::object value_of(boost::json::object const& table) const override {
    auto const* const standing = table.if_contains("standing_percent");
    return {{"name_zh", table.at("zh")},
            {"name_en", table.at("en")},
            {"standing_percent", standing == nullptr ? 0 : standing->to_number<std::int64_t>()}};
  }
};

// An unknown type is reported as a reference.
bool may_have_places(draft_view const& view, std::string const& coach_type) {
  auto const layout = view.find("coach-layouts", {coach_type});
  return !layout || !layout->at("blocks").as_array().empty();
}

class coach_layout_collection final : public formation_file_collection {
 public:
  coach_layout_collection()
      : formation_file_collection{{.name = "coach-layouts",
                                   .key_fields = {"type"},
                                   .references = {{"classes", "blocks.class"}}},
                                  kCoachTables} {}

  // The file's own reader draws the coach, in a file that defines whichever classes it names.
  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(in.only({"blocks"}));
    auto blocks = boost::json::array{};
    auto classes = boost::json::array{};
    for (auto const& block : TRY(in.objects("blocks", 0, 100))) {
      TRY(block.only({"class", "letters", "rows", "first_row", "missing", "labels", "berths",
                      "sides", "compartments", "numbering", "seats"}));
      auto const code = TRY(block.required_text("class"));
      classes.emplace_back(boost::json::object{{"code", code}, {"zh", code}, {"en", code}});
      blocks.emplace_back(block.object()).as_object()["class"] = code;
    }
    if (blocks.empty()) {
      TRY(check_others_have_places(view, key[0], in));
    }
    auto file = boost::json::object{{"extends", "built-in"}, {"class", std::move(classes)}};
    file["coach"].emplace_array().emplace_back(
        boost::json::object{{"type", key[0]}, {"blocks", std::move(blocks)}});
    auto const written = TRY(toml_writer::of(file));
    try {
      formation_catalog::parse(written.text(), "formations.toml");
    } catch (unusable_feed const& wrong) {
      return written.reject(wrong.what(), "coach[0]", "blocks");
    }
    return value_of(toml_to_json(written.text()).at("coach").at(0).as_object());
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    kCoachTables.put(out.formations(), {{"type", key[0]}, {"blocks", value.at("blocks")}});
    for (auto const& each : out.formations().at("formation").as_array()) {
      if (std::ranges::count(texts_in(each.as_object(), "coaches"), key[0]) > 0) {
        out.redraw_formation(kFormationTables.name_of(each));
      }
    }
    return {};
  }

 private:
  static draft_result<void> check_others_have_places(draft_view const& view,
                                                     std::string const& type,
                                                     field_reader const& in) {
    auto const has_places = [&](boost::json::value const& coach) {
      auto const other = text_in(coach.as_object(), "type");
      return other != type && may_have_places(view, other);
    };
    auto const& formations = collection_named("formations");
    for (auto const& name : view.keys(formations, {})) {
      if (std::ranges::none_of(view.find(formations, name)->at("coaches").as_array(), has_places)) {
        return in.fail("blocks",
                       fmt::format("must not be empty: vehicle {} would have no places", name[0]),
                       fmt::format("不能为空，否则车型 {} 将没有席位", name[0]));
      }
    }
    return {};
  }

  boost::json::object value_of(boost::json::object const& table) const override {
    return {{"blocks", table.at("blocks")}};
  }
};

class formation_collection final : public formation_file_collection {
 public:
  formation_collection()
      : formation_file_collection{{.name = "formations",
                                   .key_fields = {"name"},
                                   .references = {{"coach-layouts", "coaches.type"}}},
                                  kFormationTables} {}

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"coaches"}));
    auto coaches = boost::json::array{};
    auto numbers = std::set<std::string>{};
    auto has_places = false;
    for (auto const& coach : TRY(in.objects("coaches", 1, 99))) {
      TRY(coach.only({"number", "type"}));
      auto number = plain_code(TRY(coach.text("number", 16)));
      number = number.empty() ? default_number(coaches.size()) : number;
      if (!numbers.insert(number).second) {
        return coach.fail("number", "is that of an earlier unit", "与前面的单元重复");
      }
      auto const type = TRY(coach.required_text("type"));
      has_places = has_places || may_have_places(view, type);
      coaches.emplace_back(boost::json::object{{"number", number}, {"type", type}});
    }
    if (!has_places) {
      return in.fail("coaches", "must include a unit with seats or berths",
                     "至少应有一个单元设有席位");
    }
    return boost::json::object{{"coaches", std::move(coaches)}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    auto types = boost::json::array{};
    auto numbers = boost::json::array{};
    for (auto const& coach : value.at("coaches").as_array()) {
      types.push_back(coach.at("type"));
      numbers.push_back(coach.at("number"));
    }
    kFormationTables.put(
        out.formations(),
        {{"name", key[0]}, {"coaches", std::move(types)}, {"numbers", std::move(numbers)}});
    out.redraw_formation(key[0]);
    return {};
  }

 private:
  static std::string default_number(std::size_t index) { return fmt::format("{:02}", index + 1); }

  boost::json::object value_of(boost::json::object const& table) const override {
    auto const numbers = texts_in(table, "numbers");
    auto coaches = boost::json::array{};
    for (auto const& type : texts_in(table, "coaches")) {
      auto const i = coaches.size();
      coaches.emplace_back(boost::json::object{
          {"number", i < numbers.size() ? numbers[i] : default_number(i)}, {"type", type}});
    }
    return {{"coaches", std::move(coaches)}};
  }
};

// Which formation an imported service gets when its feed names none.
class formation_rules_document final : public collection {
 public:
  formation_rules_document()
      : collection{{.name = "formation-rules",
                    .references = {{"formations", "default"}, {"formations", "rules.formation"}}}} {
  }

  entity_value read(base_catalog const& base, entity_key const&) const override {
    auto rules = boost::json::array{};
    for (auto const& rule : base.formations().at("rule").as_array()) {
      rules.emplace_back(rule_of(field_reader{rule.as_object()}).value_or(rule.as_object()));
    }
    return boost::json::object{{"default", base.formations().at("default")},
                               {"rules", std::move(rules)}};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"default", "rules"}));
    auto rules = boost::json::array{};
    for (auto const& rule : TRY(in.objects("rules", 0, 1000))) {
      TRY(rule.only({"kind", "number", "formation"}));
      rules.emplace_back(TRY(rule_of(rule)));
    }
    return boost::json::object{{"default", TRY(in.required_text("default"))},
                               {"rules", std::move(rules)}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    out.formations()["default"] = value.at("default");
    out.formations()["rule"] = value.at("rules");
    return {};
  }

 private:
  static draft_result<boost::json::object> rule_of(field_reader const& in) {
    return boost::json::object{{"kind", text_or_null(plain_code(TRY(in.text("kind"))))},
                               {"number", text_or_null(plain_code(TRY(in.text("number"))))},
                               {"formation", TRY(in.required_text("formation"))}};
  }
};

}  // namespace

void add_formation_collections(collection_list& all) {
  all.push_back(std::make_unique<class_collection>());
  all.push_back(std::make_unique<coach_layout_collection>());
  all.push_back(std::make_unique<formation_collection>());
  all.push_back(std::make_unique<formation_rules_document>());
}

}  // namespace chepiao
