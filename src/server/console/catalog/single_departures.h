#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "catalog/bundle/single_departures.h"
#include "contract/schemas/SingleDeparture.h"
#include "server/console/catalog/catalog_requests.h"
#include "server/endpoint/endpoint_table.h"

// The steps of adding an extra departure.

namespace chepiao::api::console {

// An empty number or no formation leaves the original's. Refusal: unknown_formation.
result<void> name_extra_departure(timetable const&,
                                  extra_departure&,
                                  std::string_view typed_number,
                                  std::optional<std::string> const& formation);

// A departure with the same number and times.
std::optional<departure_id> find_twin(timetable const&, extra_departure const&);

// Puts it in force as a new catalog version. Blocks.
api_result<contract::SingleDeparture> activate_extra_departure(request_context const&,
                                                               stored_version in_force,
                                                               extra_departure);

}  // namespace chepiao::api::console
