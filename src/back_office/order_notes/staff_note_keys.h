#pragma once

#include <vector>

#include "back_office/records/back_office_db.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/key_keeper.h"
#include "platform/crypto/rotated_keys.h"

namespace chepiao {

// The cipher keys of free text in back_office.db, newest first. A column that uses them is listed
// in back_office_store().
inline std::vector<secret_key> staff_note_keys(identity const& accounts) {
  return rotated_keys(back_office_store().key(accounts.keys().at_start()),
                      accounts.keys().rotations_at_start());
}

}  // namespace chepiao
