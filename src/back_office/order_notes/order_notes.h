#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/result.h"
#include "platform/crypto/cipher.h"

namespace chepiao {

class back_office_db;
class identity;

// What a staff member wrote about an order.
struct order_note {
  std::int64_t id = 0;
  order_id order;
  account_id staff{};
  instant at{};
  std::string text;  // empty if it is damaged
};

// Repository of order notes, encrypted in back_office.db. It keeps no state of its own, so there
// may be several. Any thread; every call blocks, and throws sql::error.
class order_notes {
 public:
  static constexpr auto kCharactersMax = std::size_t{2000};
  static constexpr auto kPerOrderMax = std::int64_t{200};

  order_notes(back_office_db&, identity const&, rng&);

  // Stores a note under a new id, or returns the one that this staff member stored with the same
  // idempotency key. Refusals: idempotency_key_reused, too_many_notes.
  result<order_note> add(order_note, account_id customer, std::string_view idempotency_key);
  // Refusal: unknown_note.
  result<void> remove(order_id, std::int64_t id);
  // Oldest first.
  std::vector<order_note> of_order(order_id) const;
  // Deletes the notes on all orders of an account, also from the file's free pages and its log.
  void erase_customer(account_id);

 private:
  back_office_db& db_;
  cipher const cipher_;
};

}  // namespace chepiao
