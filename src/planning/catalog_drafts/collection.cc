#include "planning/catalog_drafts/collection.h"

#include "planning/catalog_drafts/draft_error.h"

namespace chepiao {

collection_list const& all_collections() {
  static auto const kAll = [] {
    auto all = collection_list{};
    add_network_collections(all);
    add_line_collections(all);
    add_formation_collections(all);
    add_service_collections(all);
    add_fare_collections(all);
    add_product_collections(all);
    add_rule_collections(all);
    add_fare_period_collection(all);
    add_own_change_collection(all);
    return all;
  }();
  return kAll;
}

draft_result<collection const*> find_collection(std::string_view name) {
  for (auto const& each : all_collections()) {
    if (each->is.name == name) {
      return each.get();
    }
  }
  return refuse(refusal_code::not_found);
}

collection const& collection_named(std::string_view name) {
  return *find_collection(name).value();
}

}  // namespace chepiao
