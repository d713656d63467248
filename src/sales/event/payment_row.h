#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "sales/event/reversal.h"

namespace chepiao {

enum class payment_method : std::uint8_t {
  sandbox,  // no money moves
  alipay,
  wechat_pay,
  stripe,
  counter,  // cash or another tender, which staff take and pay out
  balance,  // what the account has paid in before
  voucher,  // a payment's `account` is then the voucher's id
};

constexpr bool is_provider(payment_method method) {
  switch (method) {
    case payment_method::alipay:
    case payment_method::wechat_pay:
    case payment_method::stripe:
      return true;
    case payment_method::sandbox:
    case payment_method::counter:
    case payment_method::balance:
    case payment_method::voucher:
      return false;
  }
  return false;
}

// Part of a payment that is due back to who paid.
struct payout_row {
  minor_units amount{};  // once settled: without the part that reversals covered
  instant since{};
  bool settled = false;
  bool outside_provider = false;  // so a refund that fails does not reopen it
  friend bool operator==(payout_row const&, payout_row const&) = default;
};

enum class payment_state : std::uint8_t { open, received, ended };

// The state of one payment.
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
  std::string reference;  // the provider's, once received; at a counter, the tender's code
  std::vector<payout_row> payouts;  // number 1 is the first
  std::vector<reversal> reversals{};
  minor_units covered{};  // how much of the payouts was not sent because of reversals

  bool is_other_tender() const { return method == payment_method::counter && !reference.empty(); }
  bool owes() const;  // a payout is not settled
  bool is_disputed() const;
  bool is_reversible() const;                                // a provider has received it
  reversal const* find_reversal(std::string_view id) const;  // null: none
  // What reversals have taken from the merchant, including open disputes.
  minor_units withdrawn() const;
  // What the buyer has from reversals, beyond `covered`.
  minor_units credit() const;
  // The same, beyond the payouts that are due.
  minor_units unclaimed_credit() const;
  // What no payout has claimed yet. Reversals are deducted when a payout is sent.
  minor_units returnable() const;
  friend bool operator==(payment_row const&, payment_row const&) = default;
};

}  // namespace chepiao
