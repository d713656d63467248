#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "back_office/records/back_office_db.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/crypto/cipher.h"

namespace chepiao {

struct pending_erasure {
  account_id account{};
  instant at{};
  std::string email{};  // whose queued messages are to be dropped; may be empty
};

// The account erasures that were begun and may not have reached every store, in back_office.db. Any
// thread; every call blocks and throws sql::error.
class pending_erasures {
 public:
  pending_erasures(back_office_db& records, cipher const& keys) : records_{records}, keys_{keys} {}

  void add(pending_erasure const&);
  std::vector<pending_erasure> oldest(std::size_t limit) const;
  // Does nothing if the account's erasure was begun again meanwhile.
  void remove(pending_erasure const&);

 private:
  back_office_db& records_;
  cipher const& keys_;
};

}  // namespace chepiao
