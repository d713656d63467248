#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/import/sold_departures.h"
#include "catalog/timetable/timetable.h"
#include "platform/base/ids.h"
#include "platform/base/io.h"
#include "server/wiring/catalogue.h"
#include "server/wiring/data_folder.h"

namespace chepiao::app {

// A departure with sold seats that a new timetable would take away or change.
struct import_conflict {
  enum class why : std::uint8_t { withdrawn, no_longer_runs, layout_changed };
  departure_id departure;
  std::string service;  // its number in the new timetable, or its id when withdrawn
  std::size_t tickets = 0;
  why reason{};
};
std::string_view to_text(import_conflict::why);

// Folds the journal (when there is one) and holds every departure with live tickets that may still
// be on its way today against the new timetable. In order of departure.
std::vector<import_conflict> conflicts_with_sold_seats(data_folder const&,
                                                       io&,
                                                       timetable const& next,
                                                       service_day today);

// The departures that orders or staff have opened and that may still be on their way today.
sold_departures sold_on(catalogue const& in_force, data_folder const&, io&, service_day today);

}  // namespace chepiao::app
