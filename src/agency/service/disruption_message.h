#pragma once

#include <optional>
#include <string>
#include <vector>

#include <boost/json/object.hpp>

#include "agency/dispatch/ids.h"
#include "agency/service/disruption.h"
#include "agency/tasks/disruption_row.h"

// Disruptions as agency users and their programs read them (docs/agencies/notifications.md).

namespace chepiao::agency {

// What a user knows a sale by. One without a PNR goes by the booking's reference.
struct sale_name {
  order_id booking;
  std::optional<locator> pnr{};
  std::optional<office_no> office{};
  std::vector<passenger_id> passengers{};  // of the first order; RT would renumber them
  std::optional<locator> booked_as{};      // the PNR under which its tickets are numbered
};

// All but its id and user.
bureau::disruption_row disruption_message(disruption_report const&, sale_name const&);

// The amount and the ticket numbers as the host's queue shows them, each after two spaces.
std::string queue_detail(disruption_report const&);

// The body of its callback, before it is signed.
boost::json::object disruption_body(bureau::disruption_row const&);

}  // namespace chepiao::agency
