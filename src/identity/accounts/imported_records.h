#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <shared_mutex>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "identity/accounts/guest_accounts.h"
#include "identity/accounts/means.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao {

// A version of identity.db. `record_key` is a keyed hash of the reference, code or email address.
inline constexpr auto kImportedRecordsTable = R"sql(
CREATE TABLE imported_records (
  record_key  INTEGER PRIMARY KEY,
  kind        INTEGER NOT NULL,
  order_id    TEXT    NOT NULL,
  reference   TEXT    NOT NULL
) STRICT;
CREATE INDEX imported_records_by_order ON imported_records (order_id);
CREATE INDEX imported_records_by_kind ON imported_records (kind);
)sql";

// The numbers are stored.
enum class import_kind : std::uint8_t { bookings, passes, customers, vouchers };

// An old reference or code as it is compared: case, width, spaces and dashes do not matter.
std::string normal_reference(std::string_view typed);

// What the operator's former system called the bookings, passes, customers and vouchers that were
// imported from it. A record outlasts the erasure of its customer, so that no import brings them
// back. Any thread; callbacks as those of identity.
class imported_records {
 public:
  explicit imported_records(identity_means const&);

  // These two read nothing.
  voucher_id voucher_for(std::string_view code) const;
  account_id customer_for(std::string_view normal_email) const;
  // The voucher that was imported with this code. Does not block.
  std::optional<voucher_id> find_voucher(std::string_view code) const;
  // Whether any booking or pass has an old reference. Does not block.
  bool has_orders() const { return has_orders_; }

  // These read the database and throw sql::error.
  // The order of a booking's or pass's last import, which may have been released or never held.
  std::optional<order_id> find_order(import_kind, std::string_view reference) const;
  std::vector<order_id> find_orders(std::string_view reference) const;  // of both kinds
  std::string reference_of(order_id first_order) const;  // empty unless it was imported
  bool was_customer_imported(std::string_view normal_email) const;
  // The registered accounts that have confirmed this address.
  std::vector<account_id> customers_with(std::string_view normal_email) const;

  // Refusals of these: overloaded, storage_full, stopping.
  using on_stored = std::move_only_function<void(result<void>)>;
  void store_order(import_kind, std::string reference, order_id, on_stored);
  void store_voucher(voucher_id, on_stored);
  // An account without a password, whose address counts as confirmed. The contact is in normal
  // form. Repeating it changes nothing.
  void store_customer(guest_contact, on_stored);

 private:
  std::uint64_t key_of(import_kind, std::string_view normal) const;

  identity_means const with_;
  std::atomic<bool> has_orders_ = false;
  mutable std::shared_mutex mutex_;
  std::unordered_set<voucher_id> vouchers_;  // as in the table, for threads that must not block
};

}  // namespace chepiao
