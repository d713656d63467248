#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>
#include <vector>

#include "back_office/reports/breakdown_log.h"
#include "back_office/reports/order_states.h"
#include "platform/db/sql.h"
#include "sales/event/itinerary.h"

namespace chepiao::reports {

inline constexpr auto kJourneySchema = R"sql(
CREATE TABLE report_routes (
  day       INTEGER NOT NULL,
  service   INTEGER NOT NULL,
  stations  BLOB    NOT NULL,
  PRIMARY KEY (day, service)
) STRICT, WITHOUT ROWID;
-- The latest numbers of each service. A timetable forgets those of a withdrawn one.
CREATE TABLE report_trains (
  service  INTEGER PRIMARY KEY,
  title    TEXT NOT NULL
) STRICT;
-- Sums that count for the unknown station pair until their departure's route is recorded.
CREATE TABLE unrouted_sums (
  departure_day  INTEGER NOT NULL,
  service        INTEGER NOT NULL,
  from_stop      INTEGER NOT NULL,
  to_stop        INTEGER NOT NULL,
  kind           INTEGER NOT NULL,
  currency       TEXT    NOT NULL,
  day            INTEGER NOT NULL,
  value0         INTEGER NOT NULL,
  value1         INTEGER NOT NULL,
  value2         INTEGER NOT NULL,
  PRIMARY KEY (departure_day, service, from_stop, to_stop, kind, currency, day)
) STRICT, WITHOUT ROWID;
)sql";

// The part of the fold that sums by station pair and by train. It keeps the routes of departures,
// because tickets name only stops. Release 0.1.0 recorded no route: its sales move to their
// stations when departure_described arrives.
class journey_sums {
 public:
  explicit journey_sums(sql::connection&);

  void set_route(departure_id, itinerary const&);
  // No effect on a departure that has a route.
  void describe(departure_id, itinerary const&);
  // Sets the journey's stations, if they are unknown and its departure has a route.
  void resolve(journey_ref&);

  void add_sale(journey_ref&, currency, service_day, breakdown_values const&);
  void add_pass_sale(currency, service_day, std::int64_t revenue);
  void add_waitlist(journey_ref&, service_day, breakdown_values const&);
  void flush() { log_.flush(); }

 private:
  std::vector<station_id>& route_of(departure_id);  // empty: none is recorded
  void add_to_pair(journey_ref&, breakdown_day const&, breakdown_values const&);

  breakdown_writer log_;
  sql::statement select_route_;
  sql::statement replace_route_;
  sql::statement name_train_;
  sql::statement add_unrouted_;
  sql::statement take_unrouted_;
  std::unordered_map<departure_id, std::vector<station_id>> routes_;  // a bounded cache
};

// Empty if the journal does not name the service.
std::string recorded_train_title(sql::connection&, service_id);

}  // namespace chepiao::reports
