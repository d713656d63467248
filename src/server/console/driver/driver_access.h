#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "catalog/fare/passenger_types.h"
#include "sales/command/command.h"
#include "server/common/stretch.h"
#include "server/endpoint/context.h"

// The limits of what a driver may do, and their commands on tickets. The functions may block.

namespace chepiao::api::console {

constexpr auto kDriverDaysAhead = 7;

// Every request of a driver goes through this. `done_at` is for what they did offline, which counts
// if check-in was open and they were still assigned. Refusals: unknown_departure, departed,
// not_assigned.
result<known_departure> assigned_departure(request_context const&,
                                           std::string_view id,
                                           std::optional<instant> done_at = {});

// The same for what a phone may send late or again: an id that an import or a shift has replaced
// stands for the departure that took its place.
result<known_departure> followed_departure(request_context const&,
                                           std::string_view id,
                                           std::optional<instant> done_at = {});

// By the timetable.
bool is_in_check_in_window(timetable const&, known_departure const&, instant);

// Nobody gives a name or a document on board, so these are the types that need none.
std::vector<passenger_category> on_board_passenger_types(catalog_snapshot const&);

// Decides a check-in or its undo, once for the request's Idempotency-Key. A request with several
// commands gives each its own `step`.
result<void> submit_boarding_command(request_context const&,
                                     command_body,
                                     std::string_view step = {});

}  // namespace chepiao::api::console
