#pragma once

#include <vector>

#include "agency/service/disruption_message.h"
#include "platform/base/ids.h"

namespace chepiao::api {
struct agency_cloud;
}

namespace chepiao::agency {

// Those who hear of disruptions to one PNR, or to a booking without one.
struct disruption_audience {
  sale_name sale;
  std::vector<account_id> users;
  std::vector<passenger_id> passengers{};  // if the PNR holds only a part of the booking
};

// One for each PNR of the booking: its owner now, or else the office's administrators. Without a
// PNR, the reseller who sold it, if any. Reads databases, and throws when it cannot.
std::vector<disruption_audience> audiences_of(api::agency_cloud&, order_id booking);

// Gives the report's tickets the numbers by which the host's DETR finds them, if the sale is a PNR.
void add_ticket_numbers(api::agency_cloud&,
                        sale_name const&,
                        stored_booking const&,
                        disruption_report&);

// Puts the names of the passengers concerned before the texts, for a response. They are never
// stored, and are left out once they are erased or the user is no longer in charge of the booking.
bureau::disruption_row with_passenger_names(api::agency_cloud&, bureau::disruption_row);

}  // namespace chepiao::agency
