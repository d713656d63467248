#pragma once

#include <cstdint>

#include "platform/base/check.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "sales/event/event.h"
#include "sales/event/record.h"

namespace chepiao {

// An order as it is kept, in 40 bytes. Its tickets lie side by side.
class order_row {
 public:
  order_id id;

 private:
  std::uint64_t created_ms_and_keys_ = 0;
  std::uint32_t hold_ms_ = 0;

 public:
  std::uint32_t account = 0;       // slot
  std::uint32_t first_ticket = 0;  // slot
  std::uint8_t tickets = 0;        // 0: it waits for seats, or waited in vain
  std::uint8_t money : 7 = 0;      // position in the list of currencies
  bool over : 1 = false;           // listed among those that may leave
  order_status status : 6 {};
  bool has_refunds : 1 = false;  // saves a look-up in the table of refunds
  bool used : 1 = false;         // false: no order, the slot is free
  payment_method method : 6 {};  // meaningful once paid
  bool is_opening : 1 = false;   // as in order_view
  // Paid in a provider's test mode, or changed from such an order.
  bool is_provider_test : 1 = false;
  static constexpr auto kSavedTestBit = std::uint8_t{0x80};  // in the snapshot's byte of `method`
  static constexpr auto kSavedOpeningBit = std::uint8_t{0x40};  // likewise

  // It ended without tickets being issued.
  bool is_abandoned() const {
    return status == order_status::cancelled || status == order_status::expired;
  }
  instant created_at() const {
    return instant{milliseconds{static_cast<std::int64_t>(created_ms_and_keys_ >> 8U)}};
  }
  instant expires_at() const { return created_at() + milliseconds{hold_ms_}; }
  // After 1970, and a hold of at most 49 days.
  static bool can_keep(instant created, instant expires) {
    auto const since_1970 = created.time_since_epoch().count();
    auto const until = expires.time_since_epoch().count();
    return since_1970 >= 0 && since_1970 < std::int64_t{1} << 48U && until >= since_1970 &&
           until - since_1970 <= ~std::uint32_t{0};
  }
  void set_times(instant created, instant expires) {
    CHECK(can_keep(created, expires));
    created_ms_and_keys_ =
        static_cast<std::uint64_t>(created.time_since_epoch().count()) << 8U | keys();
    hold_ms_ = static_cast<std::uint32_t>((expires - created).count());
  }

  // Idempotency keys that answer with this order: it stays as long as there are any.
  std::uint8_t keys() const { return static_cast<std::uint8_t>(created_ms_and_keys_ & 0xFFU); }
  void add_key() {
    CHECK(keys() < 0xFF);
    ++created_ms_and_keys_;
  }
  void remove_key() {
    CHECK(keys() > 0);
    --created_ms_and_keys_;
  }
};
static_assert(sizeof(order_row) == 40);

}  // namespace chepiao
