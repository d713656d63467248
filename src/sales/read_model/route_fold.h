#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <unordered_map>

#include "platform/base/ids.h"
#include "platform/db/sql.h"
#include "sales/event/event.h"
#include "sales/read_model/route_reader.h"

namespace chepiao {

// Folds the routes of departures into rows, within the caller's transaction. Each
// change of a route adds a row, so a ticket keeps its history by keeping a route number. Throws
// sql::error.
class route_fold {
 public:
  explicit route_fold(sql::connection&);

  // After a transaction that was rolled back.
  void discard() { numbers_.clear(); }

  // The number of the departure's present route; 0 if it was never opened.
  std::int64_t number_of(departure_id id) { return cached(id).number; }

  void on(departure_opened const&);
  void on(departure_described const&);
  void on(departure_revised const&);
  void on(departure_cancelled const&);
  void on(departure_shortened const&);
  void on(departure_status_set const&);

  // A ticket as it is sold now.
  ticket_record new_ticket(held_ticket const&);
  // After on() of the same event.
  void revise(ticket_record&, departure_revised const&, departure_revised::ticket_update const&);
  // Records whether its train was running, which later changes must not alter.
  void end(ticket_record&);

 private:
  struct found_route {
    std::int64_t number = 0;
    std::int64_t run = 0;
    bool has_stops = false;
    bool has_status = false;
  };

  found_route const& cached(departure_id);
  std::optional<found_route> find(departure_id);
  std::int64_t itinerary_number(itinerary const&);
  void add_route(std::optional<found_route> const& before,
                 departure_id,
                 std::size_t stops,
                 dated_itinerary const*);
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
  sql::statement is_not_run_;
  route_reader reader_;
  std::unordered_map<departure_id, found_route> numbers_;  // spares most tickets a query
};

}  // namespace chepiao
