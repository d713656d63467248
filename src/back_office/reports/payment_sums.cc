#include "back_office/reports/payment_sums.h"

#include <algorithm>
#include <optional>

#include "platform/db/values.h"
#include "sales/event/money_source.h"

namespace chepiao::reports {
namespace {

sales_key sales_key_of(payment_terms const& payment) {
  return {.money = payment.money, .method = payment.method};
}

}  // namespace

payment_sums::payment_sums(sql::connection& db, day_sums& days, test_money_sums& test_money)
    : db_{db},
      days_{days},
      test_money_{test_money},
      payments_{db},
      provider_days_{db, "report_provider_days", {"taken", "paid_out"}} {}

void payment_sums::leave_out(payment_id id) {
  last_left_out_ = id;
  run_once(db_, "REPLACE INTO report_test_payments VALUES (?)", to_text(id));
}

bool payment_sums::is_counted(payment_id id) {
  auto row = db_.prepare("SELECT 1 FROM report_test_payments WHERE payment = ?");
  return !fill(row, to_text(id)).step();
}

void payment_sums::add_paid_out(payment_terms const& payment,
                                std::int64_t amount,
                                event_time const& when) {
  if (is_counted(payment.id)) {
    provider_days_.add({payment.money, when.day.days, payment.method}, {0, amount});
  } else {
    test_money_.add(payment.money, when.day, source_of(payment.method), amount);
  }
}

void payment_sums::apply(payment_begun const& e, event_time const&) {
  payments_.put({e.payment, e.order, e.method, e.money, e.amount});
}

void payment_sums::apply(payment_received const& e, event_time const& when) {
  payments_.release(e.payment);
  auto const payment = provider_payment(e.payment);
  if (!payment) {
    return;
  }
  if (e.payment == last_left_out_) {
    return test_money_.add(payment->money, when.day, source_of(payment->method),
                           -count(payment->amount));
  }
  provider_days_.add({payment->money, when.day.days, payment->method}, {count(payment->amount), 0});
  // An excess, too, is taken and given back without being a sale.
  if (auto const back = e.pays_for ? e.excess : payment->amount; back > minor_units{}) {
    days_.add(when, sales_key_of(*payment), {.late_payments = count(back)});
  }
}

void payment_sums::apply(payout_settled const& e, event_time const& when) {
  last_change_ = {};
  auto const payment = provider_payment(e.payment);
  if (payment && !e.outside_provider) {
    add_paid_out(*payment, count(e.amount - e.covered), when);
  }
  if (payment && e.covered > minor_units{}) {
    update_loss(*payment, count(e.covered), when);
  }
}

void payment_sums::apply(reversal_recorded const& e, event_time const& when) {
  auto const& what = e.what;
  auto const is_completed = what.state == reversal_state::completed;
  auto const is_withdrawn = is_completed || what.state == reversal_state::open;
  auto known =
      db_.prepare("SELECT withdrawn FROM report_reversals WHERE payment = ? AND reference = ?");
  auto const before = fill(known, to_text(e.payment), what.reference).step() ? known.integer(0) : 0;
  known.reset();
  last_change_ = {.withdrawn = minor_units{(is_withdrawn ? count(what.amount) : 0) - before}};
  run_once(db_, "REPLACE INTO report_reversals VALUES (?, ?, ?, ?)", to_text(e.payment),
           what.reference, is_withdrawn ? what.amount : minor_units{},
           is_completed ? what.amount : minor_units{});
  if (auto const payment = provider_payment(e.payment)) {
    if (e.reopens) add_paid_out(*payment, -count(what.amount), when);
    if (!is_counted(payment->id)) add_paid_out(*payment, count(last_change_.withdrawn), when);
    update_loss(*payment, 0, when);
  }
}

void payment_sums::apply(payment_ended const& e, event_time const&) {
  payments_.release(e.payment);
}

void payment_sums::flush() {
  payments_.flush();
  provider_days_.flush();
}

// Cash and balances are there at once, and cannot be reversed.
std::optional<payment_terms> payment_sums::provider_payment(payment_id id) {
  auto const found = payments_.find(id);
  return found && found->method != payment_method::counter &&
                 found->method != payment_method::balance
             ? found
             : std::nullopt;
}

void payment_sums::update_loss(payment_terms const& payment,
                               std::int64_t newly_covered,
                               event_time const& when) {
  auto const id = to_text(payment.id);
  auto covered_before = std::int64_t{0};
  auto lost_before = std::int64_t{0};
  if (auto row = db_.prepare("SELECT covered, lost FROM report_losses WHERE payment = ?");
      fill(row, id).step()) {
    read_row(row, covered_before, lost_before);
  }
  auto sums =
      db_.prepare("SELECT sum(withdrawn), sum(completed) FROM report_reversals WHERE payment = ?");
  fill(sums, id).step();
  // What reversals no longer cover is owed to the buyer again.
  auto const covered = std::min(covered_before + newly_covered, sums.integer(1));
  auto const lost = sums.integer(0) - covered;
  run_once(db_, "REPLACE INTO report_losses VALUES (?, ?, ?)", id, covered, lost);
  last_change_.lost = minor_units{lost - lost_before};
  if (lost == lost_before) return;
  if (is_counted(payment.id)) {
    days_.add(when, sales_key_of(payment), {.reversals = lost - lost_before});
  } else {
    test_money_.add(payment.money, when.day, ledger_account::reversals, lost_before - lost);
  }
}

}  // namespace chepiao::reports
