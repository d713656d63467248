#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "identity/accounts/session_cache.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/db/sql.h"

namespace chepiao {

// The table of tokens that open a session, by their digest. One thread at a time; throws
// sql::error.
class token_rows {
 public:
  explicit token_rows(sql::connection&);

  std::optional<open_session> find(digest256 const&);
  void insert(digest256 const&, open_session);

  std::vector<digest256> of(session_id);
  // The digests of those removed.
  std::vector<digest256> erase_of(session_id);
  // Keeps the `kept` tokens of a session that last longest.
  std::vector<digest256> erase_surplus(session_id, std::int64_t kept);
  // Removes a few that have expired: called with each insert, so that they do not pile up.
  void erase_some_expired(instant now);

 private:
  sql::statement find_;
  sql::statement insert_;
  sql::statement of_;
  sql::statement erase_of_;
  sql::statement erase_surplus_;
  sql::statement erase_expired_;
};

}  // namespace chepiao
