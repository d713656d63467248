#pragma once

#include <string>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

// The journeys of an order as an iCalendar file (RFC 5545), one event for all who travel together.
std::string calendar_of(paper_order const&, instant now, paper_language);

}  // namespace chepiao
