#include "planning/catalog_drafts/source_values.h"

#include <algorithm>
#include <array>

#include <boost/json.hpp>

#include "planning/catalog_drafts/field_reader.h"

namespace chepiao {
namespace {

struct recorded_collection {
  std::string_view name;
  std::string_view file;
  bool is_price_table = false;
};

constexpr auto kRecordedCollections = std::to_array<recorded_collection>({
    {"stations", "stations.csv"},
    {"carriers", "routes.csv"},
    {"lines", "routes.csv"},
    {"transfer-times", "transfer_times.csv"},
    {"sale-times", "sale_times.csv"},
    {"classes", "formations.toml"},
    {"coach-layouts", "formations.toml"},
    {"formations", "formations.toml"},
    {"formation-rules", "formations.toml"},
    {"fare-settings", "fares.toml"},
    {"fares", "fares.csv", true},
    {"rates", "rates.csv", true},
    {"areas", "area_fares.csv", true},
    {"area-fares", "area_fares.csv", true},
    {"conditional-fares", "area_fares.csv", true},
    {"bands", "bands.csv", true},
    {"discounts", "passengers.csv"},
    {"passenger-types", "passengers.csv"},
    {"fare-rules", "fares.toml"},
    {"products", "products.toml"},
    {"product-order", "products.toml"},
    {"order-discounts", "products.toml"},
    {"festivals", "rules.toml"},
    {"rule-sets", "rules.toml"},
    {"quotas", "quotas.toml"},
    {"invoice-terms", "invoices.toml"},
    {"selling-settings", "selling.toml"},
});

recorded_collection recorded(std::string_view name) {
  auto const* const found =
      std::ranges::find(kRecordedCollections, name, &recorded_collection::name);
  return found == kRecordedCollections.end() ? recorded_collection{} : *found;
}

}  // namespace

source_values parse_source_values(std::string_view text) {
  auto out = source_values{};
  auto const parsed = boost::json::parse(text.empty() ? "[]" : text);
  for (auto const& each : parsed.as_array()) {
    auto const& in = each.as_object();
    auto& value = out[{text_in(in, "collection"), texts_in(in, "key")}];
    value = {text_in(in, "value"), parse_service_day(text_in(in, "conflict_on"))};
    if (auto const* const replaced = in.if_contains("replaced")) {
      for (auto const& [day, own] : replaced->as_object()) {
        value.replaced[parse_service_day(day).value()] =
            own.is_null() ? std::nullopt : std::optional{std::string{own.as_string()}};
      }
    }
  }
  return out;
}

std::string source_values_text(source_values const& values) {
  auto out = boost::json::array{};
  for (auto const& [name, value] : values) {
    auto record =
        boost::json::object{{"collection", name.first},
                            {"key", texts_json(name.second)},
                            {"value", value.json},
                            {"conflict_on", value.conflict_on ? to_text(*value.conflict_on) : ""}};
    auto replaced = boost::json::object{};
    for (auto const& [day, own] : value.replaced) {
      replaced[to_text(day)] = own ? boost::json::value(*own) : boost::json::value{};
    }
    if (!replaced.empty()) record["replaced"] = std::move(replaced);
    out.emplace_back(std::move(record));
  }
  return out.empty() ? std::string{} : boost::json::serialize(out);
}

std::string_view source_file_of(std::string_view collection) {
  return recorded(collection).file;
}

bool is_price_table(std::string_view collection) {
  return recorded(collection).is_price_table;
}

}  // namespace chepiao
