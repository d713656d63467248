#pragma once

#include <string>

#include <boost/json/object.hpp>

#include "sales/event/event.h"

// The JSON of products and vouchers in public events.

namespace chepiao::event_stream {

// Adds nothing to a ticket at the standard fare.
void add_offer(boost::json::object& ticket, ticket_offer const&);
boost::json::object card_json(card_terms const&);
// A one-way name of the voucher. Its id is a part of its code, and is never published.
std::string voucher_reference(voucher_id);

}  // namespace chepiao::event_stream
