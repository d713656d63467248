#pragma once

#include <memory>
#include <unordered_map>

#include "identity/accounts/identity_db.h"

namespace chepiao {

// Version 14 of identity.db. A row with the hash 0 says that the table is complete.
inline constexpr auto kEarlierPermitsTable =
    "CREATE TABLE earlier_permits (hash INTEGER PRIMARY KEY, person INTEGER NOT NULL) STRICT;";

// The keys by which the real-name rules tell people apart. A permit has one key, with or without
// its issue count. Any thread.
//
// Releases up to 0.3.0 hashed the issue count too, and their tickets, passes and student trips are
// in the journal under that hash. So each number that they stored keeps its hash as its key, and
// the permit's other forms share that key. Forms that they stored side by side stay different
// people.
class document_keys {
 public:
  // The key ring outlives this. Throws sql::error.
  document_keys(identity_db&, key_ring const&);

  // The traveller is in normal form. 0 without a document.
  document_hash of(traveller const&) const;

 private:
  key_ring const& keys_;
  std::unordered_map<document_hash, document_hash> earlier_;  // never grows after the upgrade
};

// Fills earlier_permits unless it is complete, and returns the writer. It must run before this
// release stores a traveller. Throws sql::error.
std::unique_ptr<identity_db> with_earlier_permits(std::unique_ptr<identity_db> writer,
                                                  cipher const&,
                                                  key_ring const&);

}  // namespace chepiao
