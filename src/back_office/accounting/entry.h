#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/instant.h"
#include "platform/base/money.h"
#include "platform/base/service_day.h"
#include "platform/base/tax.h"

// Entries of the books, whatever their source and whatever the operator's account numbers.

namespace chepiao::accounting {

// What an account is for. Each has a row in chart.cc. Stored: add new values at the end.
enum class account_role : std::uint8_t {
  cash,
  card_terminal,  // and the counter's other tenders
  bank,
  stripe,
  alipay,
  wechat_pay,
  receivables,  // the accounts of agencies, resellers and customers who pay later
  prepayments,  // received for orders that have no tickets yet
  customer_balances,
  refunds_due,
  vouchers,
  deferred_fares,
  deferred_passes,
  tax,
  fares,
  extras,
  passes,
  fees,
  service_fees,  // charged to agencies for their tasks
  compensation,
  goodwill,
  chargebacks,
  commission,
  cash_differences,
  adjustments,  // of an agency's account, by staff
  opening_balances,
  test_money,  // real money or vouchers that paid for test sales
  suspense,    // what an entry lacks to be balanced, which is a bug
};

// The business event. Each has a row in chart.cc. Stored: add new values at the end.
enum class entry_kind : std::uint8_t {
  opening_balance,
  change,
  sale,
  refund,
  compensation,
  payment,  // money that bought nothing yet, or that goes back
  payout,
  chargeback,
  voucher,
  balance,
  tender_correction,
  earned,
  rounding,
  cash_difference,
  account_payment,  // to or from the account of an agency, a reseller or a customer who pays later
  commission,
  service_fee,
  account_adjustment,
};

struct posting {
  account_role role{};
  minor_units amount{};  // a debit is positive, a credit negative
  tax_rate rate{};       // of tax, and of revenue whether earned or not
  friend bool operator==(posting const&, posting const&) = default;
};

// Its postings sum to zero.
struct accounting_entry {
  instant at{};
  service_day day{};
  entry_kind kind{};
  currency money{};
  std::string reference{};  // of the booking, invoice or shift; never personal data
  account_id party{};       // whose account `receivables` stands for
  std::vector<posting> postings{};
  friend bool operator==(accounting_entry const&, accounting_entry const&) = default;
};

}  // namespace chepiao::accounting
