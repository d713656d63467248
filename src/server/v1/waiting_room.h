#pragma once

#include "contract/schemas/Sale.h"
#include "retail/waiting_room/waiting_hall.h"
#include "server/endpoint/context.h"

// What the passengers' and the staff's handlers of on-sale events share.

namespace chepiao::api::v1 {

// The route's first placeholder. Refusal: unknown_sale.
result<sale_id> sale_id_in_path(public_context const&);

contract::Sale sale_json(public_context const&, known_sale const&);

}  // namespace chepiao::api::v1
