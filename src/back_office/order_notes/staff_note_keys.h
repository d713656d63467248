#pragma once

#include <vector>

#include "identity/accounts/identity.h"
#include "identity/accounts/key_keeper.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/text/byte_view.h"

namespace chepiao {

// The cipher keys of free text in back_office.db, newest first. A column that uses them is listed
// in server/storage/reencrypt_stores.cc.
inline std::vector<secret_key> staff_note_keys(identity const& accounts) {
  return rotated_keys(hmac_sha256(accounts.outbox_key(), bytes_of("staff notes")),
                      accounts.keys().rotations_at_start());
}

}  // namespace chepiao
