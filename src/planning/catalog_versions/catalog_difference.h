#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "catalog/bundle/catalog_bundle.h"

namespace chepiao {

// A station, service, fare, product or the like that differs between two catalogs.
struct changed_item {
  enum class kind : std::uint8_t { added, removed, changed };

  kind change{};
  std::string name;                   // a station's name, a train's numbers ...
  std::string key{};                  // a station's code, a service's key, a rule set's id
  std::vector<std::string> fields{};  // what changed: "times", "stops", "days", "amount" ...
  // Of a fare between two stations, or a product.
  std::optional<minor_units> amount_before{};
  std::optional<minor_units> amount_after{};
  // Of a station, a fare between stations, a product or a passenger type.
  std::string name_en{};
  // Of a product, a passenger type or a discount.
  std::optional<std::int32_t> percent_before{};
  std::optional<std::int32_t> percent_after{};
};

struct changed_items {
  static constexpr auto kListedMax = std::size_t{1000};

  std::vector<changed_item> listed;
  std::uint32_t added = 0;  // including those beyond kListedMax, like the rest
  std::uint32_t removed = 0;
  std::uint32_t changed = 0;

  void add(changed_item);
  bool empty() const { return listed.empty(); }
  bool is_full() const { return listed.size() >= kListedMax; }
};

// What differs between two catalogs that share their ids.
struct catalog_difference {
  // "name", "url", "currency", "zone", "classes", "calendars", "lines", "transfers"
  std::vector<std::string> network;
  changed_items stations;
  changed_items services;
  changed_items formations;
  changed_items fares;
  changed_items rules;
  changed_items products;
  changed_items discounts;  // keys: "return", or a group's least number of passengers
  changed_items passenger_types;
  std::vector<std::string> texts;  // the names of the bundle's texts: "quotas", "settings" ...

  bool empty() const;
};

catalog_difference difference_of(catalog_bundle const& from, catalog_bundle const& to);

}  // namespace chepiao
