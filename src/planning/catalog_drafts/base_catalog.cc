#include "planning/catalog_drafts/base_catalog.h"

#include <algorithm>
#include <utility>

#include "catalog/timetable/builtin_formations.toml.h"
#include "catalog/timetable/formations_text.h"
#include "catalog/timetable/side_table.h"
#include "planning/catalog_drafts/price_timeline.h"
#include "planning/catalog_drafts/toml_json.h"

namespace chepiao {
namespace {

boost::json::array const& tables_of(boost::json::object const& document, std::string_view list) {
  static auto const kNone = boost::json::array{};
  auto const* const found = document.if_contains(list);
  return found == nullptr ? kNone : found->as_array();
}

void merge_tables(boost::json::object& into, boost::json::object const& from, table_list which) {
  for (auto const& table : tables_of(from, which.list)) {
    which.put(into, table.as_object());
  }
}

void prepend_tables(boost::json::object& into,
                    boost::json::object const& from,
                    std::string_view list) {
  auto& all = into[list].as_array();
  all.insert(all.begin(), tables_of(from, list).begin(), tables_of(from, list).end());
}

void merge_formations(boost::json::object& into, boost::json::object const& from) {
  for (auto const which : {kClassTables, kCoachTables, kFormationTables}) {
    merge_tables(into, from, which);
  }
  prepend_tables(into, from, "rule");
  if (auto const* const fallback = from.if_contains("default")) {
    into["default"] = *fallback;
  }
}

boost::json::object with_lists(std::initializer_list<std::string_view> names) {
  auto out = boost::json::object{};
  for (auto const name : names) {
    out[name].emplace_array();
  }
  return out;
}

base_catalog::table_rows read_station_table(timetable const& schedule,
                                            std::string const& text,
                                            std::string const& name,
                                            std::vector<std::string_view> const& columns) {
  auto out = base_catalog::table_rows{};
  if (text.empty()) {
    return out;
  }
  auto source = text_source{text};
  auto report = import_report{};
  auto rows = side_table{{source, name + ".csv", report}, name, {.required = columns}, {}};
  while (rows.next()) {
    auto key = entity_key{};
    for (auto i = std::size_t{0}; i + 1 < columns.size(); ++i) {
      key.push_back(schedule.find(rows.station_in(schedule, columns[i]))->code);
    }
    out[std::move(key)] = rows[columns.back()];
  }
  return out;
}

}  // namespace

bool base_catalog::has_assumed_prices() const {
  auto const& t = prices();
  return t.assumed &&
         !(t.rates.empty() && t.pairs.empty() && t.bands.empty() && t.areas.fares.empty());
}

service const* base_catalog::service_with_key(std::string_view key) const {
  if (services_.empty()) {
    for (auto const& each : schedule().services) {
      services_.emplace(each.key, &each);
    }
  }
  auto const found = services_.find(key);
  return found == services_.end() ? nullptr : found->second;
}

boost::json::object const& base_catalog::formations() const {
  if (!formations_) {
    auto own = toml_to_json(bundle.formations);
    if (bundle.formations.empty() && !schedule().formations.empty()) {
      own = toml_to_json(formations_text(schedule()));
      own.erase("default");
      own.erase("rule");
    }
    auto all = with_lists({"class", "coach", "formation", "rule"});
    if (bundle.formations.empty() || own.contains("extends")) {
      merge_formations(all, toml_to_json(kBuiltinFormations));
    }
    merge_formations(all, own);
    formations_ = std::move(all);
  }
  return *formations_;
}

boost::json::object const& base_catalog::rules() const {
  if (!rules_) {
    auto all = with_lists({"festival", "set"});
    for (auto const& text : bundle.rules->sources) {
      auto const part = toml_to_json(text);
      merge_tables(all, part, kFestivalTables);
      prepend_tables(all, part, "set");
      for (auto const& end : tables_of(part, "end")) {
        auto ended = *kRuleSetTables.find(all, kRuleSetTables.name_of(end));
        ended["valid_until"] = end.at("valid_until");
        kRuleSetTables.put(all, std::move(ended));
      }
    }
    rules_ = std::move(all);
  }
  return *rules_;
}

boost::json::object const& base_catalog::products() const {
  if (!products_) {
    products_ = toml_to_json(bundle.products);
    products_->emplace(kProductTables.list, boost::json::array{});
  }
  return *products_;
}

base_catalog::table_rows const& base_catalog::transfer_times() const {
  if (!transfer_times_) {
    transfer_times_ = read_station_table(schedule(), bundle.transfer_times, "transfer_times",
                                         {"from", "to", "minutes"});
  }
  return *transfer_times_;
}

base_catalog::table_rows const& base_catalog::sale_times() const {
  if (!sale_times_) {
    sale_times_ =
        read_station_table(schedule(), bundle.sale_times, "sale_times", {"station", "time"});
  }
  return *sale_times_;
}

base_catalog const& base_catalog::in_period(std::size_t index) const {
  auto& known = periods_[index];
  if (!known) {
    known = std::make_shared<base_catalog const>(price_timeline{bundle}.catalog_in(index, bundle));
  }
  return *known;
}

source_values const& base_catalog::source() const {
  if (!source_) {
    source_ = parse_source_values(bundle.source_values);
  }
  return *source_;
}

std::string table_list::name_of(boost::json::value const& table) const {
  auto const& name = table.at(key);
  return name.is_string() ? std::string{name.get_string()} : boost::json::serialize(name);
}

boost::json::object const* table_list::find(boost::json::object const& document,
                                            std::string_view name) const {
  for (auto const& table : tables_of(document, list)) {
    if (name_of(table) == name) {
      return &table.as_object();
    }
  }
  return nullptr;
}

void table_list::put(boost::json::object& document, boost::json::object table) const {
  auto value = boost::json::value(std::move(table));
  auto const name = name_of(value);
  auto& all = document[list].as_array();
  auto* const same = std::ranges::find_if(all, [&](auto const& t) { return name_of(t) == name; });
  if (same == all.end()) {
    all.push_back(std::move(value));
  } else {
    *same = std::move(value);
  }
}

void table_list::remove(boost::json::object& document, std::string_view name) const {
  auto& all = document[list].as_array();
  auto const gone = std::ranges::remove_if(all, [&](auto const& t) { return name_of(t) == name; });
  all.erase(gone.begin(), gone.end());
}

}  // namespace chepiao
