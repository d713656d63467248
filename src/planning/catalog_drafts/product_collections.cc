#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/products.h"
#include "catalog/feed/import_report.h"
#include "planning/catalog_drafts/catalog_editor.h"
#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/draft_view.h"
#include "planning/catalog_drafts/entity_json.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/toml_json.h"

// Products, their order, and the discounts for returns and groups. Their JSON mirrors
// products.toml.

namespace chepiao {
namespace {

// Without the field `key`, and without the empty lists that forms send.
boost::json::object stated_fields(boost::json::object const& table, std::string_view key = {}) {
  auto out = boost::json::object{};
  for (auto const& [name, value] : table) {
    if (name != key && !(value.is_array() && value.get_array().empty())) {
      out[name] = value;
    }
  }
  return out;
}

// The document in normal form, if the file's own reader accepts it. Fields are named from `root`
// on.
draft_result<boost::json::object> checked_products(boost::json::object const& document,
                                                   std::string_view root) {
  auto const written = toml_writer::of(document);
  if (!written) {
    auto error = written.error();
    error.why.field.erase(0, root.size() + 1);
    return std::unexpected{std::move(error)};
  }
  try {
    product_book::parse(written->text(), "products.toml");
  } catch (unusable_feed const& wrong) {
    return written->reject(wrong.what(), root);
  }
  return toml_to_json(written->text());
}

bool is_default_fare(boost::json::object const& value) {
  auto const* const flag = value.if_contains("default");
  return flag != nullptr && *flag == true;
}

class product_collection final : public collection {
 public:
  product_collection()
      : collection{{.name = "products",
                    .key_fields = {"code"},
                    .references = {{"stations", "stations"},
                                   {"classes", "classes"},
                                   {"areas", "areas"},
                                   {"passenger-types", "passenger_types"}}}} {}

  void each(base_catalog const& base, visitor const& visit) const override {
    for (auto const& table : base.products().at(kProductTables.list).as_array()) {
      visit({kProductTables.name_of(table)}, entity_words(table.as_object()));
    }
  }

  entity_value read(base_catalog const& base, entity_key const& key) const override {
    auto const* const table = kProductTables.find(base.products(), key[0]);
    return table == nullptr ? entity_value{} : stated_fields(*table, kProductTables.key);
  }

  draft_result<boost::json::object> check(draft_view const& view,
                                          entity_key const& key,
                                          field_reader const& in) const override {
    // A new product is read after the others, so that one too many is refused at once.
    auto tables = view.find(*this, key) ? boost::json::array{} : tables_without_default(view);
    auto const root = fmt::format("product[{}]", tables.size());
    tables.emplace_back(with_key(*this, key, in.object()));
    auto const all = TRY(checked_products({{"product", std::move(tables)}}, root));
    return stated_fields(all.at("product").as_array().back().as_object(), kProductTables.key);
  }

  // A fare that becomes the default takes that from the one that was.
  std::optional<displaced_entity> displaced(draft_view const& view,
                                            entity_key const& key) const override {
    if (!is_default_fare(view.find(*this, key).value_or(boost::json::object{}))) {
      return std::nullopt;
    }
    for (auto const& other : view.keys(*this, {})) {
      auto value = view.find(*this, other).value_or(boost::json::object{});
      if (other != key && is_default_fare(value)) {
        value.erase("default");
        return displaced_entity{other, std::move(value)};
      }
    }
    return std::nullopt;
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const& key,
                         boost::json::object const& value) const override {
    kProductTables.put(out.products(), with_key(*this, key, value));
    return {};
  }

  void remove(catalog_editor& out, entity_key const& key) const override {
    kProductTables.remove(out.products(), key[0]);
  }

 private:
  // The new product may be about to take over as the default, which alone may be called standard.
  boost::json::array tables_without_default(draft_view const& view) const {
    auto out = boost::json::array{};
    for (auto const& key : view.keys(*this, {})) {
      auto table = with_key(*this, key, view.find(*this, key).value_or(boost::json::object{}));
      table.erase("default");
      if (key[0] != kStandardFare) {
        out.emplace_back(std::move(table));
      }
    }
    return out;
  }
};

// The products that `codes` lists come first, and the others keep their order.
template <typename Products, typename Code>
void sort_as_listed(Products& products, std::vector<std::string> const& codes, Code code_of) {
  std::ranges::stable_sort(products, {}, [&](auto const& each) {
    return std::ranges::find(codes, code_of(each)) - codes.begin();
  });
}

class product_order_document final : public collection {
 public:
  product_order_document() : collection{{.name = "product-order"}} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    return boost::json::object{{"codes", texts_json(codes_in(base))}};
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    TRY(in.only({"codes"}));
    return boost::json::object{{"codes", texts_json(TRY(in.texts("codes", 0, 200)))}};
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    sort_as_listed(out.products().at(kProductTables.list).as_array(), texts_in(value, "codes"),
                   [](boost::json::value const& table) { return kProductTables.name_of(table); });
    return {};
  }

  // Shows the order that the draft's products will have.
  void describe(draft_view const& view,
                entity_key const&,
                boost::json::object& out) const override {
    auto codes = std::vector<std::string>{};
    for (auto const& key : view.keys(collection_named("products"), {})) {
      codes.push_back(key[0]);
    }
    sort_as_listed(codes, codes_in(view.base()), std::identity{});
    sort_as_listed(codes, texts_in(out, "codes"), std::identity{});
    out["codes"] = texts_json(codes);
  }

 private:
  static std::vector<std::string> codes_in(base_catalog const& base) {
    auto out = std::vector<std::string>{};
    for (auto const& table : base.products().at(kProductTables.list).as_array()) {
      out.push_back(kProductTables.name_of(table));
    }
    return out;
  }
};

class order_discounts_document final : public collection {
 public:
  order_discounts_document() : collection{{.name = "order-discounts"}} {}

  entity_value read(base_catalog const& base, entity_key const&) const override {
    auto const* const table = base.products().if_contains("discounts");
    return table == nullptr ? boost::json::object{} : stated_fields(table->as_object());
  }

  draft_result<boost::json::object> check(draft_view const&,
                                          entity_key const&,
                                          field_reader const& in) const override {
    auto const all = TRY(checked_products({{"discounts", in.object()}}, "discounts"));
    return stated_fields(all.at("discounts").as_object());
  }

  draft_result<void> put(catalog_editor& out,
                         entity_key const&,
                         boost::json::object const& value) const override {
    out.products()["discounts"] = value;
    return {};
  }
};

}  // namespace

void add_product_collections(collection_list& all) {
  all.push_back(std::make_unique<product_collection>());
  all.push_back(std::make_unique<product_order_document>());
  all.push_back(std::make_unique<order_discounts_document>());
}

}  // namespace chepiao
