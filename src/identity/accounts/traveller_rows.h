#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <unordered_set>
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
// Version 10. pending_travellers has no such column, and takes nobody with a category.
inline constexpr auto kCategoryColumn =
    "ALTER TABLE travellers ADD COLUMN category TEXT NOT NULL DEFAULT '';";

// The table of travellers; names and numbers are sealed on the way in and opened on the way out.
// find() and listed() also see pending_travellers. The others do not: settle() an account first.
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
              listing = listing::bought_for);
  std::optional<traveller> find(passenger_id, cipher const&);

  // Those on the list, the oldest first.
  std::vector<passenger_id> listed(account_id);
  std::size_t named(account_id);  // of them, so many that nobody bought for
  // Was `from`, is `to`; nothing happens to others.
  void move(passenger_id, listing from, listing to);
  void erase_named(passenger_id);  // likewise

  // As insert() of someone who was bought for, but into pending_travellers. False if that is full,
  // or cannot hold this traveller.
  bool append_pending(passenger_id, account_id, traveller const&, instant, cipher const&);
  bool has_pending();
  // These move pending rows into the table, where they have no search keys yet.
  void settle(account_id);
  void settle_oldest(std::size_t rows_max);

  // Travellers that may be about to expire. contains() takes one out, because whoever asks is
  // about to use the row.
  std::unordered_set<passenger_id> under_review;

 private:
  std::int64_t last_pending_row();  // 0 if there is none

  sql::statement contains_;
  sql::statement insert_;
  sql::statement find_;
  sql::statement listed_;
  sql::statement named_;
  sql::statement move_;
  sql::statement erase_named_;
  sql::statement last_pending_;
  sql::statement append_pending_;
  sql::statement copy_of_account_;
  sql::statement drop_of_account_;
  sql::statement copy_oldest_;
  sql::statement drop_oldest_;
};

}  // namespace chepiao
