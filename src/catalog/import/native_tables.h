#pragma once

#include <cstdint>
#include <expected>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "catalog/feed/import_report.h"
#include "catalog/feed/table_folder.h"
#include "catalog/import/native_stations.h"
#include "catalog/import/stray_stops.h"
#include "catalog/timetable/builder.h"

namespace chepiao {

// Reader of calendars.csv, services.csv and stops.csv (docs/reference/timetable-format.md). A
// service with a row that cannot be used is left out whole, every one of its rows with a reason.
class native_tables {
 public:
  // All outlive this. `previous` is the timetable in use, or null.
  native_tables(table_folder const&,
                timetable const* previous,
                formation_catalog const&,
                import_report&);

  // In this order. They throw unusable_feed.
  void read_calendars(timetable_builder&);
  void read_services();
  void read_stops(native_stations const&);
  void add_runs(timetable_builder&, std::string const& network_zone);

 private:
  struct read_stop {
    std::uint64_t line = 0;
    std::int64_t sequence = 0;
    call what;
  };
  struct read_service {
    std::uint64_t line = 0;
    run_draft draft;
    std::string days;  // as written
    std::vector<read_stop> stops;
    std::uint64_t lost_line = 0;    // of the first stop that cannot be used; 0: none
    std::string zone;               // empty: the network's
    std::optional<bool> km_usable;  // none: as the distances say
  };

  std::expected<calendar, std::string> days_in(table_file const&);
  void add_service(table_file const&);
  std::optional<std::pair<std::string, std::string>> read_options(table_file const&,
                                                                  read_service&) const;
  void add_stop(table_file const&, table_row, native_stations const&);
  void reject_orphan(table_file const&, table_row, std::string const& key);
  std::optional<read_stop> stop_from(table_file const&, native_stations const&) const;
  bool order_stops(read_service&);
  void add_run(read_service&, timetable_builder&);
  void reject_whole(read_service const&, std::string const& reason, std::string const& cause);

  table_folder const& folder_;
  formation_catalog const& formations_;
  import_report& report_;
  std::set<std::string, std::less<>> keys_in_use_;
  std::string services_file_;
  std::string stops_file_;
  std::vector<read_service> services_;
  std::map<std::string, std::size_t, std::less<>> by_key_;           // by plain_code
  std::map<std::string, std::uint64_t, std::less<>> rejected_keys_;  // their lines
  std::map<std::string, std::string, std::less<>> calendars_;  // their days as written, by name
  stray_stops strays_;
  std::size_t expanded_days_ = 0;  // single days that the ranges of all services stand for
};

}  // namespace chepiao
