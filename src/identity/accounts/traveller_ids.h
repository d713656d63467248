#pragma once

#include "identity/accounts/identity.h"
#include "platform/base/ids.h"
#include "platform/crypto/key_ring.h"

namespace chepiao {

// A traveller in the one form that is hashed and stored: the visible text of the name, and the
// normal number.
traveller normal_form(traveller);

// Keyed hashes of a normal form, never 0. The passenger differs from account to account, the
// document not.
passenger_id passenger_of(key_ring const&, account_id, traveller const&);
document_hash document_of(key_ring const&, traveller const&);  // but 0 without a document
// The id of the next passenger in a party with the same name and type, and no document.
passenger_id namesake_of(key_ring const&, passenger_id);

masked_traveller masked(traveller const&);

}  // namespace chepiao
