#include "planning/catalog_drafts/fare_rules_document.h"

#include <set>
#include <string>
#include <utility>

#include "catalog/export/native_fares_export.h"
#include "catalog/fare/fare_rules_reader.h"
#include "catalog/timetable/position.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/toml_json.h"

namespace chepiao {
namespace {

constexpr auto kFareRulesMax = std::size_t{10'000};
constexpr auto kNamedClassesMax = std::size_t{255};

boost::json::object fare_rules_json(tariff const& prices, timetable const& schedule) {
  auto out = toml_to_json(fare_rules_text(prices, schedule));
  auto rules = boost::json::object{};
  for (auto const* const name : {"executed", "multiplier", "passenger_rule"}) {
    if (auto* const value = out.if_contains(name)) {
      rules[name] = std::move(*value);
    }
  }
  return rules;
}

// The document as the file's own reader understands it, in a network that has whichever classes it
// names. The view checks afterwards that they exist.
struct parsed_fare_rules {
  draft_result<void> parse(field_reader const& in) {
    TRY(in.only({"executed", "multiplier", "passenger_rule"}));
    auto codes = std::set<std::string>{};
    for (auto const* const list : {"multiplier", "passenger_rule"}) {
      for (auto const& rule : TRY(in.objects(list, 0, kFareRulesMax))) {
        for (auto& code : TRY(rule.texts("classes", 0, kNamedClassesMax))) {
          codes.insert(std::move(code));
        }
        if (codes.size() > kNamedClassesMax) {
          return rule.fail("classes", "names too many classes", "包含的席别过多");
        }
      }
    }
    for (auto const& code : codes) {
      classes.place_classes.emplace_back().code = code;
    }
    classes.build_index();
    auto const written = TRY(toml_writer::of(in.object()));
    auto report = import_report{};
    try {
      parse_fare_rules(written.text(), classes, report, prices);
    } catch (unusable_feed const& wrong) {
      return written.reject(wrong.what(), {}, "multiplier");
    }
    // The reader drops a rule whose class it cannot find, which would lose it silently.
    if (!report.findings.empty()) {
      return in.fail("classes", "must be class codes without spaces around them",
                     "应为席别代码，前后不能有空格");
    }
    return {};
  }

  timetable classes;
  tariff prices;
};

class fare_rules_document final : public collection {
 public:
  fare_rules_document()
      : collection{{.name = "fare-rules",
                    .references = {{"classes", "multiplier.classes"},
                                   {"classes", "passenger_rule.classes"}}}} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    return fare_rules_json(base.prices(), base.schedule());
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    auto parsed = parsed_fare_rules{};
    TRY(parsed.parse(in));
    return fare_rules_json(parsed.prices, parsed.classes);
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    auto parsed = parsed_fare_rules{};
    TRY(parsed.parse(field_reader{value}));
    auto const renumber_classes = [&](auto& rules) -> draft_result<void> {
      for (auto& rule : rules) {
        for (auto& id : rule.classes) {
          id = TRY(out.id_of_class(parsed.classes.place_classes[position(id)].code));
        }
      }
      return {};
    };
    TRY(renumber_classes(parsed.prices.multipliers));
    TRY(renumber_classes(parsed.prices.rules));
    out.prices().multipliers = std::move(parsed.prices.multipliers);
    out.prices().rules = std::move(parsed.prices.rules);
    out.prices().executed = parsed.prices.executed;
    return {};
  }
};

}  // namespace

std::unique_ptr<collection const> make_fare_rules_document() {
  return std::make_unique<fare_rules_document const>();
}

}  // namespace chepiao
