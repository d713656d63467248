#pragma once

#include <string>

#include "back_office/counter/cash_shifts.h"
#include "server/console/counter/counter_routes.h"

// A cash shift with its totals from the journal. Every function blocks.

namespace chepiao::api::counter {

struct shift_view {
  cash_shift shift;
  cash_totals totals;
  bool is_current = false;  // the totals cover every acknowledged movement of the shift

  minor_units expected() const { return shift.opening_float + totals.net(); }
};

// Waits a moment for the reporting store if it is behind any of them.
std::vector<shift_view> with_totals(dependencies const&, std::vector<cash_shift>);
shift_view with_totals(dependencies const&, cash_shift);

// A clerk counts the drawer before learning what should be in it.
bool may_see_totals(dependencies const&, cash_shift const&, account_id reader);

// Schema Shift.
std::string shift_json(dependencies const&, shift_view const&, account_id reader);

// The shift in the path, whoever's it is. Refusal: unknown_shift.
result<cash_shift> any_shift_in(dependencies const&, http::request const&);
// The same, but another clerk's shift exists only for those who may list all shifts.
result<cash_shift> visible_shift_in(dependencies const&, http::request const&);

}  // namespace chepiao::api::counter
