#include "agency/dispatch/ticketed_bookings.h"

#include <algorithm>

#include "platform/base/check.h"

namespace chepiao::agency {
namespace {

bool has_paid(task_row const& row) {
  return row.state == task_state::done && row.wish().type == task_type::issue_ticket &&
         row.wish().pnr && !row.sums_up();
}

}  // namespace

void ticketed_bookings::add(task_row const& row) {
  if (has_paid(row)) {
    auto& known = all_[*row.wish().pnr];
    ++known.count;
    known.last = std::max(known.last, row.since);
  }
}

// The oldest go first, so the last payment stays the last.
void ticketed_bookings::remove(task_row const& row) {
  if (has_paid(row)) {
    auto const known = all_.find(*row.wish().pnr);
    CHECK(known != all_.end());
    if (--known->second.count == 0) {
      all_.erase(known);
    }
  }
}

std::optional<instant> ticketed_bookings::paid_at(task_row const& row) const {
  auto const is_of_booking = row.wish().type == task_type::issue_ticket && row.wish().pnr;
  auto const known = is_of_booking ? all_.find(*row.wish().pnr) : all_.end();
  return known == all_.end() ? std::nullopt : std::optional{known->second.last};
}

}  // namespace chepiao::agency
