#pragma once

#include "catalog/fare/after_sale.h"

// Lookup of the fee tier that applies at a moment. Null if there is none. Deadlines are not
// checked.

namespace chepiao {

refund_tier const* refund_tier_at(refund_rules const&, ticket_terms const&, instant now);

change_tier const* change_tier_at(after_sale_rules const&,
                                  ticket_terms const& old,
                                  ticket_terms const& fresh,
                                  instant now);

}  // namespace chepiao
