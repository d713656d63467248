#pragma once

#include <cstddef>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

namespace chepiao {

// A departure whose delays, platforms, blocked seats or sales the operator is about to set.
struct announced_departure {
  std::vector<event> opening;          // to be written first, if anything is written
  departure_row const* row = nullptr;  // null: `opening` opens it
  // By stop. A train that is under way may keep other stops than the timetable has by now.
  std::vector<station_id> stations;
  std::vector<scheduled_stop> times{};  // likewise

  departure_status status() const { return row && row->status ? *row->status : departure_status{}; }
  // The stop that was meant, at or after `first`. Refusal: not_served, naming `field`.
  result<std::size_t> find(stop_ref, std::size_t first, char const* field) const;
};

// Refusals: those of check_operation, and not_on_sale beyond the longest presale window.
result<announced_departure> check_announcement(book const&, sale const&, departure_id, instant now);

}  // namespace chepiao
