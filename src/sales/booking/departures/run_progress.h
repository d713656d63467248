#pragma once

#include <optional>

#include "sales/booking/sale.h"
#include "sales/booking/state/book.h"
#include "sales/command/command.h"

// How far a departure and its passengers have come.

namespace chepiao {

struct run_progress {
  stop_index stop{};                         // the last that it has reached, or else its first
  std::optional<departure_status> status{};  // if its expected times must change for that
};

// By the operator's word, or else by the expected times. Requires what check_operation accepts.
// Refusals: not_served, stop_not_reached, not_on_sale, invalid_field.
struct reported_stop {
  std::optional<stop_ref> at;
  std::optional<instant> continues_at{};  // only with `at`
};
result<run_progress> progress_of(
    book const&, sale const&, departure_id, reported_stop const&, instant now);

// These require a recorded route.
instant expected_departure(departure_row const&, stop_index);
instant expected_arrival(departure_row const&, stop_index);

// Whether the passenger has boarded, by a check-in or by the time.
bool has_boarded(book const&, ticket_row const&, instant now);

}  // namespace chepiao
