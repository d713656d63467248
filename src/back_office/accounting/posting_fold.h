#pragma once

#include <optional>
#include <string>
#include <vector>

#include "back_office/accounting/books_basis.h"
#include "back_office/accounting/entry_builder.h"
#include "back_office/accounting/payment_accounts.h"
#include "back_office/accounting/reported_facts.h"
#include "back_office/reporting/live_order_table.h"
#include "sales/event/record.h"
#include "sales/live_catalog/live_catalog.h"

namespace chepiao::accounting {

// Turns the journal's events into entries of the books (docs/console/accounting.md). Each handler
// posts what the same event transfers in sales/booking/state/apply*.cc, in more detail. It is a
// part of the reports' fold, and its tables are all its state.
class posting_fold {
 public:
  // Another basis or zone gives another text, and so a rebuild.
  static std::string schema(books_basis const&, timetable const&);

  posting_fold(sql::connection&, books_basis, live_catalog const&, reported_facts);

  void begin(record const&);
  void apply(event const&);
  void end();
  void flush();

 private:
  template <typename Event>
  void on(Event const&) {}

  // posting_fold.cc: orders, and what they earn
  void on(order_reserved const&);
  void on(order_waitlisted const&);
  void on(card_ordered const&);
  void on(order_recalled const&);
  void on(order_ticketed const&);
  void on(order_granted const&);
  void on(card_issued const&);
  void on(tickets_changed const&);
  void on(tickets_refunded const&);
  void on(card_refunded const&);
  void on(tickets_compensated const&);
  void on(discount_returned const&);
  void on(fee_returned const&);
  void on(order_cancelled const& e) { give_up(e.order, e.refunded_to); }
  void on(order_expired const& e) { give_up(e.order, e.refunded_to); }
  posted_order& add_order(order_id, currency);
  posted_order& find_or_add(order_id);
  // Begins its entry.
  posted_order& order_for(order_id, entry_kind);
  void set_tickets(posted_order&, std::vector<held_ticket> const&) const;
  void set_card(posted_order&, card_terms) const;
  void sell_tickets(order_id, posted_order&);
  // Returns its price. `sign` is -1 to give it back.
  minor_units post_ticket(posted_order const&, posted_order::ticket const&, int sign);
  void keep_fee(posted_order&, minor_units);
  void give_up(order_id, refund_route const&);

  // payment_postings.cc: money that comes and goes
  void on(payment_begun const&);
  void on(payment_received const&);
  void on(payment_captured const&);
  void on(payout_settled const&);
  void on(reversal_recorded const&);
  void on(tender_corrected const&);
  void on(balance_changed const&);
  void on(voucher_redeemed const&);
  void on(voucher_adjusted const&);
  bool is_provider_test(payment_captured const&);
  void set_test(posted_order&, bool is_test);
  void pay_back(posted_order&, minor_units amount, refund_route const&, voucher_id credit = {});
  std::optional<payment_accounts::row> account_of_payment(payment_id);
  payment_captured const* capture_of(order_id) const;  // in this record

  sql::connection& db_;
  books_basis const basis_;
  std::string zone_;  // as stored
  live_catalog const& catalog_;
  reported_facts const reported_;
  live_order_table<posted_order> orders_;  // for good, since staff can refund at any time
  payment_accounts payments_;
  entry_builder books_;
  record const* record_ = nullptr;
};

// A test voucher is no debt.
constexpr account_role account_of(voucher_id voucher) {
  return is_test_voucher(voucher) ? account_role::test_money : account_role::vouchers;
}

}  // namespace chepiao::accounting
