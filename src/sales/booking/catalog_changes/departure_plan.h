#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "sales/booking/catalog_changes/changed_departures.h"
#include "sales/booking/catalog_changes/new_course.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/booking/state/recorded_route.h"
#include "sales/booking/waitlist/waitlist_change.h"
#include "sales/command/catalog_impact.h"
#include "sales/event/event.h"

namespace chepiao {

// What a catalog version does to one open departure. The impact report and the events both come
// from it, so that the report says what will happen.
struct departure_plan {
  std::optional<new_course> course;                       // none: it is withdrawn
  std::vector<departure_revised::ticket_update> tickets;  // empty if it is withdrawn
  std::vector<seat_block> blocks;
  std::vector<book::ticket_ref> lost;  // to be moved or refunded because of this version
  std::vector<order_affected> notices;
  waitlist_change waitlist;
  impact_counts counts;
  seconds ticket_shift{};  // as in departure_impact
};

// Plans departures against the catalog of `sale`. The book must not change while it is in use.
class departure_planner {
 public:
  departure_planner(book const&, sale const&, std::span<changed_departure const>, instant now);

  // Nothing if the departure is left alone.
  std::optional<departure_plan> plan(changed_departure const&);

 private:
  void place_tickets(departure_row const&,
                     std::vector<book::ticket_ref> const&,
                     departure_plan&) const;
  void assess_order(departure_row const&,
                    std::span<book::ticket_ref const>,
                    std::span<departure_revised::ticket_update const>,
                    departure_plan&);
  std::optional<new_course> course_of(changed_departure const&) const;
  std::optional<journey_times> future_times_of(ticket_row const&);

  book const& book_;
  sale const& sale_;
  std::span<changed_departure const> changed_;
  instant now_;
  std::map<departure_id, std::optional<new_course>> connecting_;  // courses of other legs
};

}  // namespace chepiao
