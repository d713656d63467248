#include "planning/catalog_drafts/collection.h"

#include "planning/catalog_drafts/draft_error.h"

namespace chepiao {

collection_list const& all_collections() {
  static auto const kAll = [] {
    auto all = collection_list{};
    add_network_collections(all);
    add_formation_collections(all);
    add_service_collections(all);
    add_fare_collections(all);
    add_rule_collections(all);
    return all;
  }();
  return kAll;
}

collection const& collection_named(std::string_view name) {
  for (auto const& each : all_collections()) {
    if (each->is.name == name) {
      return *each;
    }
  }
  throw draft_error{refusal_code::not_found};
}

}  // namespace chepiao
