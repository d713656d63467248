#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "identity/accounts/identity.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/sql.h"

namespace chepiao {

// Whom an account may choose for a journey.
enum class listing : std::uint8_t {
  bought_for = 0,
  named = 1,      // by the account alone: nothing else knows of them
  taken_off = 2,  // no more, but orders name them
};
inline constexpr auto kListingColumn =
    std::string_view{"ALTER TABLE travellers ADD COLUMN listing INTEGER NOT NULL DEFAULT 0;"};

// When a new row gets its search keys. Later, it is customer_search that adds them.
enum class search_indexing : std::uint8_t { now, later };

// The table of travellers; names and numbers are sealed on the way in and opened on the way out.
// One thread at a time; throws sql::error, corrupt_bytes.
class traveller_rows {
 public:
  explicit traveller_rows(sql::connection&);

  bool contains(passenger_id);
  void insert(passenger_id,
              account_id,
              traveller const&,
              instant created_at,
              cipher const&,
              key_ring const&,
              listing = listing::bought_for,
              search_indexing = search_indexing::now);
  std::optional<traveller> find(passenger_id, cipher const&);

  // Those on the list, the oldest first.
  std::vector<passenger_id> listed(account_id);
  std::size_t named(account_id);  // of them, so many that nobody bought for
  // Was `from`, is `to`; nothing happens to others.
  void move(passenger_id, listing from, listing to);
  void erase_named(passenger_id);  // likewise

 private:
  sql::statement contains_;
  sql::statement insert_;
  sql::statement find_;
  sql::statement listed_;
  sql::statement named_;
  sql::statement move_;
  sql::statement erase_named_;
};

}  // namespace chepiao
