#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/deferred_bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/booking/money/voucher_blocks.h"
#include "sales/booking/state/keyed_rows.h"
#include "sales/booking/state/slot_index.h"
#include "sales/event/event.h"

namespace chepiao {

// Limits of one payment's reversals. Their sum cannot overflow.
constexpr auto kReversalsMax = std::size_t{200};
constexpr auto kReversalAmountMax = std::int64_t{1'000'000'000'000'000};

// Payments by other ways than the sandbox, and what is due back of them. An order may be paid for
// by several, after changes; each knows how much of it is left there. Part of the fold; used by the
// writer only.
class till {
 public:
  // Longer than any provider goes on telling of a payment (25 hours), with time for its daily bill.
  static constexpr auto kRemembered = seconds{8 * 86'400};
  // After its last change, a provider's payment stays in memory for at least this long, so that
  // prompt repeats need no read model.
  static constexpr auto kArchivedAfter = seconds{3'600};

  payment_row const* find(payment_id) const;  // null: never begun, archived or forgotten
  // A received payment that can be reversed, by the provider's id of it.
  std::optional<payment_id> find_reversible(payment_method, std::string const& reference) const;
  // Payments of the order that may still be paid.
  std::size_t open_for(order_id) const;
  // What needs somebody to ask the provider, by id: open payments and those that owe something.
  std::set<payment_id> const& under_way() const { return under_way_; }
  // When the next quiet payment leaves memory, and the events for at most `max` that are due.
  std::optional<instant> next_leaving() const;
  std::vector<event> leaving(instant now, std::size_t max) const;
  // The number of the last payments_archived; 0 before the first.
  std::uint64_t archive_number() const { return archive_number_; }
  // What payments still contribute to the order; nothing if none ever did.
  std::optional<minor_units> funding_left(order_id) const;
  std::vector<payment_id> funders_of(order_id) const;  // those payments, oldest first
  // What each of them still contributes, in the same sequence.
  refund_route parts_of(order_id) const;
  // The counter payments that were made for the order, by id, until its booking leaves memory.
  std::vector<payment_id> counter_payments_for(order_id) const;
  // Those that the voucher has made, newest first. Reads every payment in memory.
  std::vector<payment_id> payments_with(voucher_id) const;
  std::set<voucher_id> vouchers_in_use() const;  // as is_in_use(), in any currency
  minor_units balance(account_id, currency) const;
  minor_units balance(voucher_id, currency) const;
  // Whether staff have issued it as goodwill, for as long as a payment is remembered.
  bool was_issued_recently(voucher_id id) const { return recent_goodwill_.contains(id); }
  // Whether it has a balance, or a payment in memory that may go back to it.
  bool is_in_use(voucher_id, currency) const;
  voucher_blocks const& blocks() const { return blocks_; }
  // The number of the last order_recalled or tender_corrected; 0 before the first.
  std::uint64_t recall_number() const { return recall_number_; }
  std::size_t size() const { return rows_.size(); }

  // --- the fold. CHECKs that the event fits.
  void apply(payment_begun const&, instant at);
  void apply(payment_received const&, instant at);
  void apply(payment_ended const&, instant at);
  void apply(payout_settled const&, instant at);
  void apply(reversal_recorded const&, instant at);
  // If reversals no longer amount to what they covered, makes the difference a new payout, and
  // returns it.
  minor_units owe_uncovered(payment_id, instant at);
  void apply(payments_forgotten const&);
  void apply(payments_archived const&);
  void apply(payment_restored const&);
  void change_balance(account_id, currency, minor_units by);
  void apply(voucher_redeemed const&, instant at);
  void apply(voucher_adjusted const&, instant at);
  void change_voucher(voucher_id, currency, minor_units by);

  // Tickets that were worth this much are the other order's now: what paid for them, too.
  void move(order_id from, order_id to, minor_units worth);
  // Takes the amount from what paid for the order, the last first, for an event without a route.
  // What is missing was paid in the sandbox.
  refund_route take_last(order_id, minor_units amount);
  // Takes the part from what its payment contributes to these orders.
  void take(std::span<order_id const>, refund_part const&);
  // Makes a payout due.
  void owe(payment_id id, minor_units amount, instant at) { owe(existing(id), amount, at); }
  void apply(order_recalled const&, instant at);
  void apply(tender_corrected const&);
  // Nobody asks for money of this order any more.
  void release(order_id);

  // load() into a new one; throws corrupt_bytes.
  void save(deferred_bytes&) const;
  void load(byte_reader&, std::function<bool(order_id)> const& is_in_memory);
  // The part of the state that snapshots have from version 8 on. Loaded after load().
  bool has_reversal_state() const;
  void save_reversals(deferred_bytes&) const;
  void load_reversals(byte_reader&);
  // From version 12 on.
  void load_archive_number(byte_reader& in) { archive_number_ = in.get<std::uint64_t>(); }
  // From version 13 on.
  bool has_vouchers() const { return !vouchers_.empty() || !recent_goodwill_.empty(); }
  void save_vouchers(byte_writer&) const;
  void load_vouchers(byte_reader&);
  // From version 15 on.
  bool has_corrections() const { return !blocks_.empty() || recall_number_ > 0; }
  void save_corrections(byte_writer&) const;
  void load_corrections(byte_reader&);

 private:
  struct part {
    payment_id payment;
    minor_units left{};
  };
  struct entry {
    payment_row row;
    // These follow from the rest of the state.
    instant leaves_at{};      // its key in quiet_, if it is there
    std::uint32_t parts = 0;  // in funding_
    bool has_order = false;   // the order that it was begun for is in memory
  };
  static constexpr auto kNone = slot_index::kNone;

  static bool is_quiet(entry const&);
  std::uint32_t existing(payment_id) const;
  std::vector<std::uint32_t> begun_for(order_id) const;
  std::uint64_t order_hash(std::uint32_t slot) const;
  std::uint64_t reference_hash(std::uint32_t slot) const;
  void add(payment_id, entry);
  void remove(std::uint32_t slot);
  void add_part(order_id, part);
  refund_part part_of(payment_id, minor_units) const;
  void owe(std::uint32_t slot, minor_units amount, instant at);
  void note(std::uint32_t slot);
  void index_reference(std::uint32_t slot);
  void load_row(byte_reader&, std::function<bool(order_id)> const& is_in_memory);
  void load_funding(byte_reader&);

  keyed_rows<payment_id, entry> rows_;
  keyed_rows<order_id, std::vector<part>> funding_;  // oldest first
  std::map<std::pair<account_id, currency>, minor_units> balances_;
  std::map<std::pair<voucher_id, currency>, minor_units> vouchers_;  // without those that are spent
  std::map<voucher_id, instant> recent_goodwill_;  // so that a retry does not refill a spent one
  voucher_blocks blocks_;
  std::uint64_t archive_number_ = 0;
  std::uint64_t recall_number_ = 0;
  // These follow from the rows above.
  std::map<voucher_id, std::uint32_t> voucher_payments_;  // how many each has made
  slot_index by_order_;                                   // that they were begun for
  slot_index reversible_;                                 // by reference
  std::set<payment_id> under_way_;
  std::set<std::pair<instant, payment_id>> quiet_;  // by when they leave
};

}  // namespace chepiao
