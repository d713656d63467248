#pragma once

#include "back_office/records/back_office_db.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/key_ring.h"
#include "server/connections/sections.h"

namespace chepiao::app::connections {

// The sections in back_office.db, each one encrypted value. Calls block, and throw sql::error.
struct section_store {
  stored_sections load() const;
  // One transaction. A section without values is deleted.
  void write(stored_sections const& changed) const;

  back_office_db& records;
  cipher const& keys;
};

// A section that cannot be decrypted has no values, so that it can be entered again.
stored_sections read_sections(sql::connection&, cipher const&);
// The same, for a process that does not run the accounts.
stored_sections read_sections(sql::connection&, key_ring const&, rng&);

}  // namespace chepiao::app::connections
