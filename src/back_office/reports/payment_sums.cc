#include "back_office/reports/payment_sums.h"

#include <algorithm>
#include <optional>

#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

struct stored_payment {
  sales_key key;
  std::int64_t amount = 0;
  std::int64_t covered = 0;
  std::int64_t lost = 0;
};

std::optional<stored_payment> find_payment(sql::connection& db, payment_id id) {
  auto row = db.prepare(
      "SELECT method, amount, covered, lost, currency FROM report_payments WHERE id = ?");
  if (!fill(row, to_text(id)).step()) {
    return std::nullopt;
  }
  auto out = stored_payment{};
  read_row(row, out.key.method, out.amount, out.covered, out.lost);
  row.text(4).copy(out.key.money.code.data(), out.key.money.code.size());
  return out;
}

}  // namespace

payment_sums::payment_sums(sql::connection& db, day_sums& days)
    : db_{db},
      days_{days},
      insert_{db.prepare("REPLACE INTO report_payments VALUES (?, ?, ?, ?, ?, ?)")},
      add_to_day_{db.prepare(
          "INSERT INTO report_provider_days SELECT currency, ?, method, iif(?, amount, 0), ?"
          " FROM report_payments WHERE id = ? ON CONFLICT DO UPDATE"
          " SET taken = taken + excluded.taken, paid_out = paid_out + excluded.paid_out")},
      remove_payment_{db.prepare("DELETE FROM report_payments WHERE id = ?")},
      remove_reversals_{db.prepare("DELETE FROM report_reversals WHERE payment = ?")} {}

void payment_sums::apply(payment_begun const& e, event_time const&) {
  // Cash and balances are there at once, and cannot be reversed.
  if (e.method != payment_method::counter && e.method != payment_method::balance) {
    fill(insert_, to_text(e.payment), e.money, e.method, e.amount, 0, 0).run();
  }
}

void payment_sums::apply(payment_received const& e, event_time const& when) {
  fill(add_to_day_, when.day.days, true, 0, to_text(e.payment)).run();
  if (e.pays_for) {
    return;
  }
  if (auto const payment = find_payment(db_, e.payment)) {
    days_.add(when, payment->key, {.late_payments = payment->amount});
  }
}

void payment_sums::apply(payout_settled const& e, event_time const& when) {
  if (!e.outside_provider) {
    fill(add_to_day_, when.day.days, false, e.amount - e.covered, to_text(e.payment)).run();
  }
  if (e.covered > minor_units{}) {
    update_loss(e.payment, count(e.covered), when);
  }
}

void payment_sums::apply(reversal_recorded const& e, event_time const& when) {
  put_reversal(e.payment, e.what);
  update_loss(e.payment, 0, when);
}

void payment_sums::apply(payments_forgotten const& e, event_time const&) {
  for (auto const id : e.payments) {
    remove(id);
  }
}

void payment_sums::apply(payments_archived const& e, event_time const&) {
  for (auto const& each : e.payments) {
    remove(each.payment);
  }
}

void payment_sums::apply(payment_restored const& e, event_time const&) {
  auto const& row = e.what.row;
  fill(insert_, to_text(e.what.payment), row.money, row.method, row.amount, row.covered,
       row.withdrawn() - row.covered)
      .run();
  for (auto const& each : row.reversals) {
    put_reversal(e.what.payment, each);
  }
}

void payment_sums::remove(payment_id id) {
  fill(remove_payment_, to_text(id)).run();
  fill(remove_reversals_, to_text(id)).run();
}

void payment_sums::put_reversal(payment_id id, reversal const& what) {
  auto const is_completed = what.state == reversal_state::completed;
  auto const is_withdrawn = is_completed || what.state == reversal_state::open;
  run_once(db_, "REPLACE INTO report_reversals VALUES (?, ?, ?, ?)", to_text(id), what.reference,
           is_withdrawn ? what.amount : minor_units{}, is_completed ? what.amount : minor_units{});
}

void payment_sums::update_loss(payment_id id, std::int64_t newly_covered, event_time const& when) {
  auto const payment = find_payment(db_, id);
  auto sums =
      db_.prepare("SELECT sum(withdrawn), sum(completed) FROM report_reversals WHERE payment = ?");
  if (!payment || !fill(sums, to_text(id)).step()) {
    return;
  }
  // What reversals no longer cover is owed to the buyer again.
  auto const covered = std::min(payment->covered + newly_covered, sums.integer(1));
  auto const lost = sums.integer(0) - covered;
  run_once(db_, "UPDATE report_payments SET covered = ?, lost = ? WHERE id = ?", covered, lost,
           to_text(id));
  if (lost != payment->lost) {
    days_.add(when, payment->key, {.reversals = lost - payment->lost});
  }
}

}  // namespace chepiao::reports
