#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

namespace chepiao {

enum class proof_purpose : std::uint8_t { recover_password, confirm_email };

// What a letter lets its reader prove: the link alone, or the code to who asked for the letter.
struct proof_row {
  digest256 link{};  // of the token in the link
  digest256 id{};    // of what the asking device was given
  digest256 code{};  // keyed, with the id
  proof_purpose purpose{};
  account_id account{};  // 0: a letter that nobody gets
  std::vector<std::byte>
      email;  // the address to confirm, sealed for {"proofs.email", first_u64(link)}
  instant expires_at{};
};

// The table of proofs that are still awaited. One thread at a time; throws sql::error.
class proof_rows {
 public:
  explicit proof_rows(sql::connection&);

  void insert(proof_row const&);
  std::optional<proof_row> by_link(digest256 const&);
  // One try at its code; nothing when there were as many as are allowed.
  std::vector<proof_row> by_id(digest256 const&);
  void erase_of(account_id, proof_purpose);
  void erase_some_expired(instant now);

 private:
  sql::statement insert_;
  sql::statement by_link_;
  sql::statement count_try_;
  sql::statement by_id_;
  sql::statement erase_of_;
  sql::statement erase_expired_;
};

// Of version 3 of identity.db.
inline constexpr auto kProofTables = R"sql(
CREATE TABLE proofs (
  number      INTEGER PRIMARY KEY,
  link        BLOB    NOT NULL UNIQUE,
  id          BLOB    NOT NULL,
  code        BLOB    NOT NULL,
  purpose     INTEGER NOT NULL,
  account     INTEGER NOT NULL,
  email       BLOB    NOT NULL,
  expires_at  INTEGER NOT NULL,
  tries       INTEGER NOT NULL
) STRICT;
CREATE INDEX proofs_by_id ON proofs (id);
CREATE INDEX proofs_by_expiry ON proofs (expires_at);
CREATE INDEX proofs_of_account ON proofs (account, purpose);
)sql";

}  // namespace chepiao
