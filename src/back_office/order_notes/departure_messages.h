#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>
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

// What a staff member wrote to the passengers of a departure.
struct departure_message {
  departure_id departure;
  account_id staff{};
  instant at{};
  std::string text;  // empty if it is damaged
};

// Repository of those messages, encrypted in back_office.db, and of the bookings that they were
// queued for. Any thread; every call blocks, and throws sql::error.
class departure_messages {
 public:
  static constexpr auto kPerDayMax = std::int64_t{20};  // for one departure

  struct progress {
    std::int64_t number = 0;
    bool is_complete = false;
    std::set<order_id> bookings{};
  };

  departure_messages(back_office_db&, identity const&, rng&);

  // The message that this staff member stored with the key. Refusal: idempotency_key_reused.
  result<std::optional<progress>> find(departure_message const&, std::string_view key) const;
  // Refusal: too_many_messages.
  result<progress> add(departure_message const&, std::string_view key);
  void record_queued(std::int64_t number, std::span<order_id const> bookings, bool is_complete);
  // The last hundred, newest first.
  std::vector<departure_message> of_booking(order_id) const;

 private:
  back_office_db& db_;
  cipher const cipher_;
};

}  // namespace chepiao
