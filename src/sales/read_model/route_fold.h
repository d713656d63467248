#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"
#include "sales/read_model/route_reader.h"

namespace chepiao {

// Folds the routes of departures and tickets into rows, within the caller's transaction. Each
// change of a route adds a row, so a ticket keeps its history by keeping a route number. Throws
// sql::error.
class route_fold {
 public:
  explicit route_fold(sql::connection&);

  // In each transaction before the first event: the last one may have been rolled back.
  void begin() { numbers_.clear(); }

  // The number of the departure's present route; 0 if it was never opened.
  std::int64_t number_of(departure_id);

  void on(departure_opened const&);
  void on(departure_described const&);
  void on(departure_revised const&);
  void on(departure_cancelled const&);
  void on(departure_shortened const&);
  void on(departure_status_set const&);

  // In these, bit i of a mask is ticket i. Like departure_revised, they need the order's rows.
  void add_rights(order_id,
                  std::uint64_t fee_free,
                  std::uint64_t offered,
                  std::optional<leg_facts> const& alternative);
  // Records whether their trains were running, which later changes must not alter.
  void end_tickets(order_id, std::uint64_t tickets);

 private:
  struct found_route {
    std::int64_t number = 0;
    std::int64_t run = 0;
    bool has_stops = false;
  };

  std::optional<found_route> find(departure_id);
  std::int64_t itinerary_number(itinerary const&);
  void add_route(std::optional<found_route> const& before,
                 departure_id,
                 std::size_t stops,
                 dated_itinerary const*);
  void update(departure_revised const&, departure_revised::ticket_update const&);
  void set_stretch(departure_id, stop_index from, stop_index to);
  void set_status(departure_id, departure_status const&);

  sql::statement find_;
  sql::statement find_itinerary_;
  sql::statement add_itinerary_;
  sql::statement add_route_;
  sql::statement put_run_;
  sql::statement describe_;
  sql::statement set_stretch_;
  sql::statement set_status_;
  sql::statement move_ticket_;
  sql::statement set_not_run_;
  sql::statement add_rights_;
  sql::statement end_tickets_;
  route_reader reader_;
  std::map<departure_id, std::int64_t> numbers_;  // spares most tickets a query
};

}  // namespace chepiao
