#pragma once

#include <vector>

#include "catalog/fare/after_sale.h"
#include "catalog/timetable/timetable.h"
#include "server/endpoint/endpoint_table.h"

namespace chepiao::api::v1 {

// Tickets for one ride whose terms are shown together.
struct shown_tickets {
  ticket_terms ride;
  std::vector<minor_units> prices;
  std::vector<minor_units> forfeits;  // one for each price
};

contract::TicketTerms terms_json(timetable const&,
                                 after_sale_rules const&,
                                 shown_tickets,
                                 instant now);

}  // namespace chepiao::api::v1
