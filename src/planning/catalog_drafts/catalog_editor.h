#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <boost/json.hpp>

#include "catalog/timetable/formations.h"
#include "planning/catalog_drafts/base_catalog.h"
#include "planning/catalog_drafts/draft_error.h"

namespace chepiao {

// Makes a new bundle from a base. A part is copied when it is first changed, so the others stay
// shared and identical. Ids are only added. Callers pass values that their collection has checked.
class catalog_editor {
 public:
  explicit catalog_editor(base_catalog const& base) : base_{base}, made_{base.bundle} {}

  base_catalog const& base() const { return base_; }
  timetable& schedule();  // its look-up tables are those of the base
  timetable const& edited_schedule() const { return *made_.schedule; }  // without copying it
  tariff& prices();
  std::string& text(std::string catalog_bundle::* which) { return made_.*which; }
  boost::json::object& formations();
  boost::json::object& rules();
  boost::json::object& products();
  source_values& source();

  // These add what does not exist yet.
  station& station_with_code(std::string const&);
  station_id id_of_station(std::string const& code);
  draft_result<place_class_id> id_of_class(std::string_view code);
  draft_result<std::uint32_t> index_of_formation(std::string const& name);
  std::uint32_t index_of_zone(std::string const& name);
  service_id id_of_service(std::string const& key);

  service* running_service(std::string const& key);  // null: there is none
  void set_calls(service_id, std::vector<call>);
  // Takes the exceptions out of `days`, and ends those that it does not include (service_days.h).
  void set_days(service_id, calendar days, std::vector<service_day> exceptions);
  void withdraw(std::string const& key);  // with its exceptions; nothing if it does not run

  void redraw_formation(std::string name) { redrawn_.insert(std::move(name)); }
  void remove_pair(std::size_t index);
  // A null value removes the row.
  void set_row(std::string catalog_bundle::* table, entity_key, std::optional<std::string> value);

  // Throws unusable_feed for a text that its reader refuses. Call once.
  draft_result<catalog_bundle> finish();

 private:
  formation_catalog const& parsed_formations();
  draft_result<formation> build_formation(std::string const& name);
  draft_result<void> finish_formations();
  void finish_schedule();
  void finish_calendars();
  void finish_prices();
  draft_result<void> finish_products(boost::json::object const&);

  base_catalog const& base_;
  catalog_bundle made_;
  std::shared_ptr<timetable> schedule_;
  std::shared_ptr<tariff> prices_;
  std::optional<boost::json::object> formations_;
  std::optional<formation_catalog> parsed_formations_;
  std::optional<boost::json::object> rules_;
  std::optional<boost::json::object> products_;
  std::optional<source_values> source_;
  std::optional<base_catalog::table_rows> transfer_times_;
  std::optional<base_catalog::table_rows> sale_times_;
  std::map<std::string, station_id> new_stations_;
  std::map<std::string, service_id> new_services_;
  std::set<service_id> rerouted_;
  std::set<std::string> redrawn_;
  std::set<std::size_t> removed_pairs_;
};

}  // namespace chepiao
