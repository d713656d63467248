#pragma once

#include <string_view>

#include "contract/driver.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "server/endpoint/context.h"

// A pass that is shown to a driver without a reservation. The driver checks who holds it, and the
// engine whether it is valid. The functions block. Refusals: unknown_pass, overloaded.

namespace chepiao::api::console {

// By its barcode or its reference.
result<order_id> find_shown_pass(request_context const&, std::string_view text);

result<card_view> load_shown_pass(request_context const&, order_id);

// Gives a passenger with a pass its holder's type and document.
result<void> ride_as_pass_holder(request_context const&, passenger_ref&);

result<contract::ShownPass> shown_pass_json(request_context const&, order_id);

}  // namespace chepiao::api::console
