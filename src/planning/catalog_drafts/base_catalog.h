#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include <boost/json.hpp>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/entity_key.h"
#include "planning/catalog_drafts/source_values.h"

namespace chepiao {

// The catalog under a draft's edits, with its texts parsed on first use. For one thread.
class base_catalog {
 public:
  // The last column of a table, by the values of the others.
  using table_rows = std::map<entity_key, std::string>;

  explicit base_catalog(catalog_bundle content) : bundle{std::move(content)} {}

  timetable const& schedule() const { return *bundle.schedule; }
  tariff const& prices() const { return *bundle.prices; }
  // False for a new network, whose first prices will be its operator's own.
  bool has_assumed_prices() const;

  service const* service_with_key(std::string_view) const;  // also a withdrawn one; else null
  // The TOML files as JSON, with what they extend merged in. They have all lists.
  boost::json::object const& formations() const;
  boost::json::object const& rules() const;
  boost::json::object const& products() const;
  table_rows const& transfer_times() const;
  table_rows const& sale_times() const;
  source_values const& source() const;
  // With the prices of an earlier period in place of the latest.
  base_catalog const& in_period(std::size_t index) const;

  catalog_bundle const bundle;

 private:
  mutable std::unordered_map<std::string_view, service const*> services_;
  mutable std::optional<boost::json::object> formations_;
  mutable std::optional<boost::json::object> rules_;
  mutable std::optional<boost::json::object> products_;
  mutable std::optional<table_rows> transfer_times_;
  mutable std::optional<table_rows> sale_times_;
  mutable std::optional<source_values> source_;
  mutable std::map<std::size_t, std::shared_ptr<base_catalog const>> periods_;
};

// A list of named tables in such a document: {"coach", "type"}.
struct table_list {
  std::string_view list;
  std::string_view key;

  std::string name_of(boost::json::value const& table) const;
  boost::json::object const* find(boost::json::object const& document, std::string_view name) const;
  // Replaces the table of the same name, or appends it.
  void put(boost::json::object& document, boost::json::object table) const;
  void remove(boost::json::object& document, std::string_view name) const;
};

inline constexpr auto kClassTables = table_list{"class", "code"};
inline constexpr auto kCoachTables = table_list{"coach", "type"};
inline constexpr auto kFormationTables = table_list{"formation", "name"};
inline constexpr auto kFestivalTables = table_list{"festival", "name"};
inline constexpr auto kProductTables = table_list{"product", "code"};
inline constexpr auto kRuleSetTables = table_list{"set", "id"};

}  // namespace chepiao
