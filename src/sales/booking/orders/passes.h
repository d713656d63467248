#pragma once

#include <cstdint>

#include "sales/booking/state/book.h"
#include "sales/offer/party.h"

// Reserving seats with a pass.

namespace chepiao {

// A new pass at the product's price. Requires a holder with a resolved type.
card_terms terms_of_pass(selling_rules const&,
                         product const& pass,
                         passenger_ref const& holder,
                         service_day first_day,
                         service_day last_day);

// Null unless the order is a pass that is paid for, and neither refunded nor closed.
card_row const* find_open_pass(book const&, order_id);

// The document that the pass's tickets are on. A holder without one gets a key of the pass's own.
document_hash document_of_pass(order_id, card_terms const&);

// Whether `who.pass` is this passenger's; if so, `who` gets its document. A clerk vouches for a
// holder without a document.
bool identify_holder(book const&, passenger_ref& who, sales_channel);

// Whether a payment for the pass is disputed, or went back in full at its provider.
bool is_pass_blocked(book const&, order_id);
// Whether an open pass can pay for new rides of the passenger. Refusals: pass_blocked,
// test_purchase.
result<void> check_pass_paid(book const&, passenger_ref const&, std::string field);

// Nothing unless find_open_pass finds it.
std::optional<usable_pass> usable_pass_of(book const&, order_id);

}  // namespace chepiao
