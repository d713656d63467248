#pragma once

#include "identity/accounts/attempt_limit.h"
#include "identity/accounts/hashing_pool.h"
#include "identity/accounts/identity_db.h"
#include "identity/accounts/password_hasher.h"
#include "identity/accounts/write_queue.h"
#include "platform/base/clock.h"
#include "platform/base/rng.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/reader_pool.h"

namespace chepiao {

// What identity lends to the parts of it. All of it outlives them.
struct identity_means {
  clock& time;
  rng& random;
  key_ring const& keys;
  cipher const& seals;
  write_queue& writes;
  reader_pool<identity_db>& readers;
  password_hasher const& hasher;  // to be used on:
  hashing_pool& hashing;
  attempt_limit& attempts;
};

}  // namespace chepiao
