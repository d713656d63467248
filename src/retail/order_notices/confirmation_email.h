#pragma once

#include <string>

#include "notify/outbox/letter.h"
#include "retail/order_notices/recipient.h"
#include "sales/read_model/order_store.h"

namespace chepiao {

// The confirmation of a ticketed order as staff send it again: with the journey of the tickets that
// are still valid, and their PDF attached.
outbound::letter confirmation_email(stored_order const&, recipient const&, std::string pdf);

}  // namespace chepiao
