#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "retail/documents/paper_ticket.h"

namespace chepiao {

// One train, for all who travel on it together.
struct calendar_event {
  std::string id;
  std::vector<paper_ticket> tickets;  // never empty; of a cancelled event, one that it had
  bool is_cancelled = false;
};

struct calendar_header {
  std::string reference;      // of the booking
  std::int64_t sequence = 0;  // calendars replace an event only with one of a higher number
  instant written_at{};
};

// An iCalendar file (RFC 5545).
std::string calendar_of(calendar_header const&, std::span<calendar_event const>, paper_language);

}  // namespace chepiao
