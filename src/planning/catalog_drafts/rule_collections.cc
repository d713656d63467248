#include <algorithm>
#include <array>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/after_sale_reader.h"
#include "catalog/feed/catalog_toml.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/toml_json.h"
#include "planning/catalog_versions/snapshot_builder.h"
#include "platform/text/scan.h"

// After-sale rules, quotas, invoice terms and selling settings. Their JSON mirrors their TOML.

namespace chepiao {
namespace {

// A list of named tables in rules.toml.
class rule_file_collection : public collection {
 public:
  rule_file_collection(shape s, table_list tables) : collection{std::move(s)}, tables_{tables} {}

  void each(base_catalog const& base, visitor const& visit) const final {
    for (auto const& table : base.rules().at(tables_.list).as_array()) {
      visit({tables_.name_of(table)}, text_in(table.as_object(), "name"));
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const final {
    auto const* const table = tables_.find(base.rules(), key[0]);
    return table == nullptr ? entity_value{} : value_of(toml_writer::of(*table).value());
  }

  void remove(catalog_editor& out, entity_key const& key) const final {
    tables_.remove(out.rules(), key[0]);
  }

 protected:
  // Reading the text again sorts the keys.
  boost::json::object value_of(toml_writer const& table) const {
    auto const all = toml_to_json(table.text());
    auto out = boost::json::object{};
    for (auto const& [name, value] : all) {
      if (name != tables_.key) {
        out[name] = value;
      }
    }
    return out;
  }

 private:
  table_list tables_;
};

class festival_collection final : public rule_file_collection {
 public:
  festival_collection()
      : rule_file_collection{{.name = "festivals", .key_fields = {"name"}}, kFestivalTables} {}

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"periods"}));
    auto periods = boost::json::array{};
    for (auto const& period : TRY(in.objects("periods", 0, 1000))) {
      TRY(period.only({"from", "until"}));
      auto const from = TRY(period.day("from"));
      auto const until = TRY(period.day("until"));
      if (!from || !until || *until < *from) {
        return period.fail(from ? "until" : "from", "must be a date, with from not after until",
                           "应为日期，且 from 不能晚于 until");
      }
      periods.emplace_back(
          boost::json::object{{"from", to_text(*from)}, {"until", to_text(*until)}});
    }
    return boost::json::object{{"periods", std::move(periods)}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    kFestivalTables.put(out.rules(), {{"name", key[0]}, {"periods", value.at("periods")}});
    return {};
  }
};

class rule_set_collection final : public rule_file_collection {
 public:
  rule_set_collection()
      : rule_file_collection{{.name = "rule-sets",
                              .key_fields = {"id"},
                              .references = {{"stations", "stations"},
                                             {"stations", "pairs.ends"},
                                             {"stations", "refund.last_moment_from.stations"},
                                             {"stations", "change.last_moment_from.stations"},
                                             {"festivals", "change.festival"}}},
                             kRuleSetTables} {}

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    TRY(check_id(key));
    auto body = in.object();
    body.erase("position");  // these two are only shown
    body.erase("locked");
    auto const written = TRY(toml_writer::of(with_id(key, std::move(body))));
    auto const file = catalog_toml("rules.toml", "bad_rules");
    auto next = rulebook{};
    try {
      auto const table = file.parse(written.text());
      next.sets.push_back(read_after_sale_rules({file, table, "set"}));
    } catch (unusable_feed const& wrong) {
      return written.reject(wrong.what());
    }
    TRY(check_follows(view, key, next));
    TRY(check_products(view, key, next.sets.front()));
    return value_of(written);
  }

  draft_result<void> check_removal(draft_view const& view, entity_key const& key) const override {
    return check_follows(view, key, {});
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    put_set(out.rules(), key, value);
    return {};
  }

  void describe(draft_view const& view,
                entity_key const& key,
                boost::json::object& out) const override {
    auto const* const old = sold_under(view, key);
    out["locked"] = old != nullptr && old->sold.from <= view.today();
    auto rules = view.base().rules();
    for (auto const& [name, edit] : view.edits()) {
      if (name.first == is.name && !edit.value.empty()) {
        put_set(rules, name.second, boost::json::parse(edit.value).as_object());
      }
    }
    auto const& sets = rules.at("set").as_array();
    auto const is_this = [&](auto const& set) { return kRuleSetTables.name_of(set) == key[0]; };
    out["position"] = std::ranges::find_if(sets, is_this) - sets.begin();
  }

 private:
  // The first set that fits a sale applies, so a new one goes before those that it would replace:
  // before all if it has conditions, and else before those without.
  static void put_set(boost::json::object& rules,
                      entity_key const& key,
                      boost::json::object const& value) {
    if (kRuleSetTables.find(rules, key[0]) != nullptr) {
      return kRuleSetTables.put(rules, with_id(key, value));
    }
    auto& sets = rules.at("set").as_array();
    auto const* const before = std::ranges::find_if(sets, [&](boost::json::value const& set) {
      return has_conditions(value) || !has_conditions(set.as_object());
    });
    sets.insert(before, with_id(key, value));
  }

  static draft_result<void> check_id(entity_key const& key) {
    auto const id = parse_non_negative(key[0]).value_or(0);
    if (id < 1 || id > std::numeric_limits<std::uint16_t>::max() || std::to_string(id) != key[0]) {
      return reject_field("id", "id must be a whole number from 1 to 65535",
                          "id 应为 1 到 65535 的整数");
    }
    return {};
  }

  static std::uint16_t id_of(entity_key const& key) {
    return static_cast<std::uint16_t>(parse_non_negative(key[0]).value_or(0));
  }

  static boost::json::object with_id(entity_key const& key, boost::json::object value) {
    value["id"] = std::int64_t{id_of(key)};
    return value;
  }

  static bool has_conditions(boost::json::object const& set) {
    constexpr auto kConditions =
        std::array{"kinds", "numbers", "stations", "pairs", "channel", "products"};
    return std::ranges::any_of(kConditions, [&](char const* name) {
      auto const* const value = field_reader{set}.find(name);
      return value != nullptr && !(value->is_array() && value->get_array().empty());
    });
  }

  // The set in the base. A new network has sold nothing under the built-in rules.
  static after_sale_rules const* sold_under(draft_view const& view, entity_key const& key) {
    return view.base().schedule().services.empty()
               ? nullptr
               : view.base().bundle.rules->find(rule_set_id{id_of(key)});
  }

  // Not a reference, because a set that has been in force outlives its products.
  static draft_result<void> check_products(draft_view const& view,
                                           entity_key const& key,
                                           after_sale_rules const& set) {
    auto const* const old = sold_under(view, key);
    if (old != nullptr && old->selector.products == set.selector.products) {
      return {};
    }
    for (auto const& code : set.selector.products) {
      if (!view.find("products", {code})) {
        return reject_field("products", fmt::format("products: there is no \"{}\"", code),
                            fmt::format("products：没有产品“{}”", code));
      }
    }
    return {};
  }

  static draft_result<void> check_follows(draft_view const& view,
                                          entity_key const& key,
                                          rulebook const& next) {
    auto previous = rulebook{};
    if (auto const* const old = sold_under(view, key)) {
      previous.sets.push_back(*old);
    }
    for (auto const& conflict : rulebook_conflicts(previous, next, view.today())) {
      return reject_field(
          "id", conflict,
          fmt::format("规则 {} 已生效，车票按它售出，不能修改或删除；请用 valid_until "
                      "在今后的某天结束它，并用新的编号添加规则",
                      key[0]));
    }
    return {};
  }
};

// One of the bundle's TOML texts. An empty object means the default.
class toml_document final : public collection {
 public:
  toml_document(shape s, std::string catalog_bundle::* text)
      : collection{std::move(s)}, text_{text} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    return toml_to_json(base.bundle.*text_);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const&,
                                          field_reader const& in) const override {
    auto const written = TRY(toml_writer::of(in.object()));
    auto const& base = view.base().bundle;
    auto alone = catalog_bundle{base.schedule, base.prices, base.rules};
    alone.*text_ = in.object().empty() ? "" : written.text();
    for (auto const& problem : text_problems(alone)) {
      return written.reject(problem.message);
    }
    return toml_to_json(written.text());
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    out.text(text_) = value.empty() ? "" : TRY(toml_writer::of(value)).text();
    return {};
  }

 private:
  std::string catalog_bundle::* text_;
};

}  // namespace

void add_rule_collections(collection_list& all) {
  all.push_back(std::make_unique<festival_collection>());
  all.push_back(std::make_unique<rule_set_collection>());
  all.push_back(std::make_unique<toml_document>(
      collection::shape{.name = "quotas",
                        .references = {{"stations", "plan.protect.boards_at"},
                                       {"stations", "plan.protect.part"},
                                       {"classes", "plan.protect.class"}}},
      &catalog_bundle::quotas));
  all.push_back(std::make_unique<toml_document>(
      collection::shape{
          .name = "invoice-terms",
          .references = {{"stations", "country.stations"}, {"stations", "crossing.between"}}},
      &catalog_bundle::invoice_terms));
  all.push_back(std::make_unique<toml_document>(collection::shape{.name = "selling-settings"},
                                                &catalog_bundle::settings));
}

}  // namespace chepiao
