#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/order_reference.h"
#include "sales/command/command.h"
#include "sales/command/reply.h"
#include "sales/event/record.h"
#include "sales/read_model/announced_delays.h"
#include "sales/read_model/money_line.h"
#include "sales/read_model/notice.h"
#include "sales/read_model/provider_move.h"
#include "sales/read_model/refund_share.h"

// The stored orders and tickets (DIR/store.db): a read model, written behind the journal
// and rebuilt from it on demand. Losing it loses nothing.

namespace chepiao {

struct stored_order {
  order_id order;
  account_id account{};
  order_status status{};
  currency money;
  minor_units total{};
  minor_units returned{};
  instant created_at{};
  instant expires_at{};
  ticket_mask refunded{};  // gone, refunded or changed
  std::vector<held_ticket> tickets;
  ticket_mask changed{};  // those of them that were changed
  // Of a change: what the order was given in exchange for.
  std::optional<exchange> replaces{};
  minor_units credit{};  // what those tickets were worth
  // What an order waits for, or waited for.
  std::optional<order_waitlisted> waits_for{};
  bool is_test = false;                // paid through the sandbox, or changed from such an order
  std::vector<ticket_route> routes{};  // as in order_view
  std::optional<promo_use> promo{};
  order_id booking{};  // the booking's first order
  std::optional<card_view> card{};
  voucher_amounts vouchers{};
  stored_funding funding{};  // only in a stored_booking
  ticket_amounts compensated{};
  std::vector<announced_delays> announced{};  // one for each ticket
  ticket_mask was_fee_free{};                 // bit i: ticket i, also if it is gone
  bool is_opening = false;                    // as in order_view
};

// An order with all its changes and moves.
struct stored_booking {
  // Nothing limits the changes that end unpaid, so only the latest are listed, and the one that
  // was looked up.
  static constexpr auto kAbandonedMax = std::size_t{20};

  std::vector<stored_order> orders;  // oldest first; never empty
  std::vector<money_line> money;     // oldest first
};

// Where a page of orders ends; empty text = start. Newest first.
struct order_page {
  std::vector<stored_order> orders;
  std::optional<std::string> next;  // opaque cursor
};

// Writes (apply) come from one thread, reads from any. Failures are sql::error; what was
// not committed is undone.
class order_store {
 public:
  // Throws unusable_database (store/open_database.h) for a damaged file and for another release's:
  // erase_files, open again and fold the journal from its start.
  explicit order_store(std::filesystem::path const& data_folder);
  ~order_store();

  // Removes store.db and what belongs to it. Only while no order_store is open there.
  static void erase_files(std::filesystem::path const& data_folder);

  std::uint64_t applied_seq() const;  // durable in the store

  // Folds batches (rising seq; those at or below applied_seq are skipped) in one transaction: all
  // or none. Throws store_mismatch (store/order_fold.h) for an event about an order never seen.
  struct batch {
    std::uint64_t seq = 0;
    shared_records records;  // never null
  };
  void apply(std::span<batch const>);

  // `limit` is brought into 1..100. Throws std::invalid_argument for a cursor that is not ours.
  order_page orders_of(account_id, std::string_view cursor, std::size_t limit);
  std::optional<stored_order> find(order_id);
  std::optional<stored_booking> find_booking(order_id);  // by any of its orders
  // The account's latest order with this reference, among its kReferenceSearchMax latest. An index
  // would cost every sale a write to a random page.
  static constexpr auto kReferenceSearchMax = std::size_t{10'000};
  std::optional<order_id> find_by_reference(account_id, order_reference);
  // What the account paid and got back from one moment to before the other, oldest first; at most
  // kStatementMax lines.
  static constexpr auto kStatementMax = std::size_t{10'000};
  std::vector<money_line> statement_of(account_id, instant from, instant before);
  // Days that were closed before this one, the latest first; `limit` is brought into 1..400.
  std::vector<day_closed> closed_days(service_day before, std::size_t limit);
  // What this provider moved for us, by when we learned of it: from one moment to before the other.
  std::vector<provider_move> moved_by(payment_method, instant from, instant before);
  // The order for which a payment was begun.
  std::optional<order_id> order_of_payment(payment_id);
  // The numbers of its payouts that the provider has sent.
  std::vector<std::uint16_t> sent_payouts(payment_id);
  // At most `limit` reversals numbered below `before`, latest change first.
  std::vector<stored_reversal> reversals(std::int64_t before, std::size_t limit);
  // What reversals have taken of the order's payments, open disputes included. Scans all reversals.
  minor_units withdrawn_from(order_id);
  bool has_open_dispute(order_id);
  // A payment as it was last archived, by its id or by the provider's id of a reversible one. It
  // may be back in the engine, or past its time.
  std::optional<archive_entry> find_archived(payment_id);
  std::optional<archive_entry> find_archived(std::string_view reference);
  // The number of the last order_recalled or tender_corrected, and the digest of this request's.
  struct recall_state {
    std::uint64_t last_number = 0;
    std::optional<std::uint64_t> digest{};
  };
  recall_state find_recall(std::uint64_t request);
  // Those numbered below `before`, newest first; `limit` likewise.
  std::vector<notice> notices_of(account_id, std::int64_t before, std::size_t limit);

 private:
  struct impl;
  std::unique_ptr<impl> impl_;
};

}  // namespace chepiao
