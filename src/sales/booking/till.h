#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/event.h"

namespace chepiao {

// Part of a payment that is due back to who paid.
struct payout_row {
  minor_units amount{};  // once settled: without the part that reversals covered
  instant since{};
  bool settled = false;
  bool outside_provider = false;  // so a refund that fails does not reopen it
};

// Limits of one payment's reversals. Their sum cannot overflow.
constexpr auto kReversalsMax = std::size_t{200};
constexpr auto kReversalAmountMax = std::int64_t{1'000'000'000'000'000};

enum class payment_state : std::uint8_t { open, received, ended };

struct payment_row {
  order_id order;  // it was begun for
  account_id account{};
  payment_method method{};
  currency money;
  minor_units amount{};
  instant begun_at{};
  instant last_at{};  // when something last happened to it
  payment_state state{};
  std::optional<order_id> pays_for{};
  std::string reference;            // the provider's, once received
  std::vector<payout_row> payouts;  // number 1 is the first
  std::vector<reversal> reversals{};
  minor_units covered{};  // how much of the payouts was not sent because of reversals

  bool owes() const;  // a payout is not settled
  bool is_disputed() const;
  reversal const* find_reversal(std::string_view id) const;  // null: none
  // What reversals have taken from the merchant, including open disputes.
  minor_units withdrawn() const;
  // What the buyer has from reversals, beyond `covered`.
  minor_units credit() const;
};

// Payments by other ways than the sandbox, and what is due back of them. An order may be paid for
// by several, after changes; each knows how much of it is left there. Part of the fold; used by the
// writer only.
class till {
 public:
  // Longer than any provider goes on telling of a payment (25 hours), with time for its daily bill.
  static constexpr auto kRemembered = seconds{8 * 86'400};
  // Card payments can be disputed for about 120 days, and their refunds can fail for 30.
  static constexpr auto kRememberedIfReversible = seconds{180 * 86'400};

  payment_row const* find(payment_id) const;  // null: never begun, or forgotten
  // A received payment that can be reversed, by the provider's id of it.
  std::optional<payment_id> find_reversible(payment_method, std::string const& reference) const;
  // Payments of the order that may still be paid.
  std::size_t open_for(order_id) const;
  // What needs somebody to ask the provider, by id: open payments and those that owe something.
  std::set<payment_id> const& under_way() const { return under_way_; }
  std::optional<instant> next_forgetting() const;
  std::vector<payment_id> forgotten_by(instant, std::size_t max) const;
  // What payments still contribute to the order; nothing if none ever did.
  std::optional<minor_units> funding_left(order_id) const;
  minor_units balance(account_id, currency) const;
  bool empty() const { return rows_.empty(); }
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
  void change_balance(account_id, currency, minor_units by);

  // Tickets that were worth this much are the other order's now: what paid for them, too.
  void move(order_id from, order_id to, minor_units worth);
  // So much of what was paid for the order goes back, what came last first.
  struct returned {
    minor_units to_balance{};  // is there already
    minor_units due{};         // as payouts
    minor_units rest{};        // paid in the sandbox
  };
  returned give_back(order_id, minor_units amount, instant at);
  // Nobody asks for money of this order any more.
  void release(order_id);

  // load() into a new one; throws corrupt_bytes.
  void save(byte_writer&) const;
  void load(byte_reader&);
  // The part of the state that snapshots have from version 8 on. Loaded after load().
  bool has_reversal_state() const;
  void save_reversals(byte_writer&) const;
  void load_reversals(byte_reader&);

 private:
  struct part {
    payment_id payment;
    minor_units left{};
  };

  payment_row& existing(payment_id);
  void close(payment_row const&);
  void owe(payment_id, payment_row&, minor_units amount, instant at);
  void note(payment_id, payment_row const&);
  void index(payment_id, payment_row const&);
  void load_row(byte_reader&);
  void load_funding(byte_reader&);

  std::map<payment_id, payment_row> rows_;
  std::map<order_id, std::vector<part>> funding_;  // oldest first
  std::map<std::pair<account_id, currency>, minor_units> balances_;
  // These follow from the rows above.
  std::map<payment_id, std::uint32_t> used_by_;  // orders
  std::map<order_id, std::uint32_t> open_of_;    // payments
  std::set<payment_id> under_way_;
  std::set<std::pair<instant, payment_id>> quiet_;  // by when they are forgotten
  std::map<std::string, payment_id> reversible_;    // by reference
};

}  // namespace chepiao
