#pragma once

#include <optional>

#include "contract/driver.h"
#include "server/common/stretch.h"
#include "server/endpoint/context.h"

// Rides of passes that board without a reservation.

namespace chepiao::api::console {

// What a phone needs to admit them offline. Nothing if no pass may board so. Blocks.
result<std::optional<contract::PassBoarding>> pass_boarding_json(request_context const&,
                                                                 known_departure);

}  // namespace chepiao::api::console
