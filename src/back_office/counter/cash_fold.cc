#include "back_office/counter/cash_fold.h"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include "back_office/counter/cash_movements.h"
#include "platform/db/values.h"
#include "sales/event/agency_payment.h"
#include "sales/event/opening_payment.h"

namespace chepiao {
namespace {

constexpr auto kCashSchema = R"sql(
-- The total_ columns run over one staff member, currency and tender, and include this row.
CREATE TABLE cash_movements(
  position INTEGER PRIMARY KEY, at INTEGER NOT NULL, staff INTEGER NOT NULL, kind INTEGER NOT NULL,
  currency TEXT NOT NULL, amount INTEGER NOT NULL, order_id TEXT, reference TEXT NOT NULL,
  total_taken INTEGER NOT NULL, total_paid_out INTEGER NOT NULL, total_movements INTEGER NOT NULL,
  tender TEXT NOT NULL);
CREATE INDEX cash_movements_by_tender ON cash_movements(staff, currency, tender, position);
CREATE INDEX cash_movements_by_staff ON cash_movements(staff, currency, position);
CREATE INDEX cash_movements_by_order ON cash_movements(order_id);
CREATE TABLE cash_tenders(tender TEXT PRIMARY KEY, name TEXT NOT NULL) WITHOUT ROWID;
INSERT INTO cash_tenders VALUES ('', '');  -- cash
CREATE TABLE cash_voids(staff INTEGER, position INTEGER, PRIMARY KEY(staff, position)) WITHOUT ROWID;
-- Each has two rows in cash_movements. The reason is in back_office.db.
CREATE TABLE tender_corrections(
  number INTEGER PRIMARY KEY, request INTEGER NOT NULL, digest INTEGER NOT NULL,
  at INTEGER NOT NULL, staff INTEGER NOT NULL, order_id TEXT NOT NULL, currency TEXT NOT NULL,
  amount INTEGER NOT NULL, former_tender TEXT NOT NULL, tender TEXT NOT NULL);
CREATE INDEX tender_corrections_by_request ON tender_corrections(request);
CREATE INDEX tender_corrections_by_order ON tender_corrections(order_id);
-- For the tenders report. In every time zone, a day begins with a quarter of an hour.
-- Refunds that were recorded as paid by hand have a `tender` of their own.
CREATE TABLE tender_quarters(
  currency TEXT, begins_at INTEGER, tender TEXT,
  taken INTEGER NOT NULL, voided INTEGER NOT NULL, paid_out INTEGER NOT NULL,
  PRIMARY KEY(currency, begins_at, tender)) WITHOUT ROWID;
CREATE TABLE cash_staff(staff INTEGER, currency TEXT, PRIMARY KEY(currency, staff)) WITHOUT ROWID;
-- What a payout does not say about its payment. A provider's payment has a row only if it is not in
-- cash_usual_currency, so most of them cost nothing here. order_id is NULL unless it went into a
-- drawer.
CREATE TABLE cash_payments(
  payment TEXT PRIMARY KEY, currency TEXT NOT NULL, is_counter INTEGER NOT NULL, order_id TEXT,
  tender TEXT NOT NULL) WITHOUT ROWID;
CREATE TABLE cash_usual_currency(currency TEXT NOT NULL);
-- `cash` is the balance of the closed books with its sign turned: all that came in and stayed.
CREATE TABLE cash_closings(
  currency TEXT, position INTEGER, day INTEGER NOT NULL, cash INTEGER NOT NULL,
  PRIMARY KEY(currency, position)) WITHOUT ROWID;
)sql";

// LedgerAccount in proto/event.proto.
constexpr auto kCounterAccount = std::uint8_t{7};

// An agency's payment id starts with its payer (sales/event/agency_payment.h). Any other is a hash.
bool is_agency_fare(payment_begun const& e) {
  return e.method == payment_method::counter && e.payment.high == std::to_underlying(e.staff);
}

class cash_fold final : public reporting_fold {
 public:
  explicit cash_fold(sql::connection& db)
      : db_{db},
        sums_{db},
        add_movement_{db.prepare("INSERT INTO cash_movements VALUES (?,?,?,?,?,?,?,?,?,?,?,?)")},
        add_to_quarter_{
            db.prepare("INSERT INTO tender_quarters VALUES (?,?,?,?,?,?) ON CONFLICT DO UPDATE SET "
                       "taken = taken + ?4, voided = voided + ?5, paid_out = paid_out + ?6")},
        add_payment_{db.prepare("INSERT OR REPLACE INTO cash_payments VALUES (?,?,?,?,?)")},
        find_payment_{db.prepare(
            "SELECT currency, order_id, is_counter, tender FROM cash_payments WHERE payment = ?")} {
    if (auto row = db.prepare("SELECT currency FROM cash_usual_currency"); row.step()) {
      usual_currency_ = currency_in_column(row, 0);
    }
  }

  void apply(std::uint64_t seq, record const& r) override {
    if (seq != seq_) {
      seq_ = seq;
      position_ = end_of_row(seq - 1);
    }
    is_void_ = false;
    for (auto const& each : r.events) {
      std::visit([&](auto const& e) { fold(e, r.at); }, each);
    }
  }

 private:
  template <typename Event>
  void fold(Event const&, instant) {}

  // Cash is begun, received and captured in one record, and only this event names the clerk.
  void fold(payment_begun const& e, instant at) {
    if (is_agency_fare(e)) {
      fill(add_payment_, to_text(e.payment), e.money, true, std::optional<std::string>{},
           e.tender.code)
          .run();
      add_agency_fare(at, e.money, e.amount);
    } else if (e.method == payment_method::counter) {
      fill(add_payment_, to_text(e.payment), e.money, true, to_text(e.order), e.tender.code).run();
      if (is_opening_payment(e.payment)) return;  // only its refunds come out of a drawer
      add_tender(e.tender);
      add({.at = at,
           .staff = e.staff,
           .kind = cash_kind::payment,
           .money = e.money,
           .amount = e.amount,
           .order = e.order,
           .reference = {},
           .tender = e.tender});
    } else if (!usual_currency_) {
      run_once(db_, "INSERT INTO cash_usual_currency VALUES (?)", e.money);
      usual_currency_ = e.money;
    } else if (e.money != *usual_currency_) {
      fill(add_payment_, to_text(e.payment), e.money, false, std::optional<std::string>{},
           e.tender.code)
          .run();
    }
  }

  void fold(order_recalled const& e, instant) {
    for (auto const& each : e.stand_ins) {
      auto const is_agency = agency_kind_of(each.payment) == agency_payment_kind::stand_in;
      auto const order = is_agency ? std::nullopt : std::optional{to_text(e.order)};
      fill(add_payment_, to_text(each.payment), e.money, true, order, each.tender).run();
    }
  }

  void fold(tender_corrected const& e, instant at) {
    add_tender(e.to);
    run_once(db_, "INSERT INTO tender_corrections VALUES (?,?,?,?,?,?,?,?,?,?)", e.number,
             e.request, e.digest, at, e.staff, to_text(e.order), e.money, e.amount, e.from,
             e.to.code);
    for (auto const payment : e.payments) {
      run_once(db_, "UPDATE cash_payments SET tender = ? WHERE payment = ?", e.to.code,
               to_text(payment));
    }
    for (auto const& each : {tender_share{{e.from}, minor_units{} - e.amount}, {e.to, e.amount}}) {
      add({.at = at,
           .staff = e.drawer == account_id{} ? kNoDrawer : e.drawer,
           .kind = cash_kind::correction,
           .money = e.money,
           .amount = each.amount,
           .order = e.order,
           .reference = {},
           .tender = each.tender});
    }
  }

  void fold(sale_voided const& e, instant) {
    is_void_ = true;
    run_once(db_, "INSERT INTO cash_voids VALUES (?,?)", e.staff, ++position_);
  }

  void fold(payout_settled const& e, instant at) {
    auto money = usual_currency_.value_or(currency{});
    auto paid_in_cash_for = std::optional<order_id>{};
    auto is_counter = false;
    auto tender = counter_tender{};
    if (fill(find_payment_, to_text(e.payment)).step()) {
      money = currency_in_column(find_payment_, 0);
      paid_in_cash_for = parse_order_id(find_payment_.text(1));
      is_counter = find_payment_.integer(2) != 0;
      tender.code = find_payment_.text(3);
    }
    find_payment_.reset();
    if (!is_counter && !e.outside_provider) {
      return;
    }
    if (e.staff == kAgencyFunds) {
      return add_agency_fare(at, money, e.covered - e.amount);
    }
    // Any other reference is text that somebody typed.
    auto const handled = order_of_counter_payout(e.reference);
    add({.at = at,
         .staff = e.staff,
         .kind = is_void_           ? cash_kind::voided
                 : paid_in_cash_for ? cash_kind::payout
                                    : cash_kind::manual_refund,
         .money = money,
         .amount = e.covered - e.amount,
         .order = handled ? handled : paid_in_cash_for,
         .reference = handled ? e.reference : std::string{},
         .tender = tender});
  }

  void fold(balance_changed const& e, instant at) {
    add({.at = at,
         .staff = e.staff,
         .kind = cash_kind::balance,
         .money = e.money,
         .amount = e.amount,
         .order = {},
         .reference = {}});
  }

  void fold(day_closed const& e, instant) {
    for (auto const& line : e.balances) {
      if (line.account == kCounterAccount) {
        run_once(db_, "INSERT INTO cash_closings VALUES (?,?,?,?)", line.money, ++position_,
                 e.day.days, minor_units{} - line.balance);
      }
    }
  }

  void add_tender(counter_tender const& tender) {
    if (!tender.is_cash()) {
      run_once(db_, "REPLACE INTO cash_tenders VALUES (?,?)", tender.code, tender.name);
    }
  }

  void add_agency_fare(instant at, currency money, minor_units amount) {
    add({.at = at,
         .staff = kAgencyFunds,
         .kind = cash_kind::agency_fare,
         .money = money,
         .amount = amount,
         .order = {},
         .reference = {}});
  }

  void add(cash_movement const& m) {
    if (m.amount == minor_units{}) {
      return;
    }
    auto& totals = totals_of(m.staff, m.money, m.tender.code);
    totals.add(m);
    auto const order = m.order ? std::optional{to_text(*m.order)} : std::nullopt;
    fill(add_movement_, ++position_, m.at, m.staff, m.kind, m.money, m.amount, order, m.reference,
         totals.taken, totals.paid_out, totals.movements, m.tender.code)
        .run();
    if (m.kind != cash_kind::agency_fare) {
      add_to_quarter(m);
    }
  }

  void add_to_quarter(cash_movement const& m) {
    auto moved = cash_totals{};
    moved.add(m);
    auto const voided = m.kind == cash_kind::voided ? moved.paid_out : minor_units{};
    auto const quarter = m.at - m.at.time_since_epoch() % std::chrono::minutes{15};
    // Such as a bank transfer, which no terminal or drawer shows.
    auto const is_manual =
        m.reference.empty() && (m.kind == cash_kind::payout || m.kind == cash_kind::manual_refund);
    auto const code = is_manual ? kManualRefundsCode : std::string_view{m.tender.code};
    fill(add_to_quarter_, m.money, quarter, code, moved.taken, voided, moved.paid_out - voided)
        .run();
  }

  cash_totals& totals_of(account_id staff, currency money, std::string const& tender) {
    auto const [found, is_new] = totals_.try_emplace({staff, money, tender});
    if (is_new) {
      found->second = sums_.through(staff, money, kLastCashPosition, tender);
      run_once(db_, "INSERT OR IGNORE INTO cash_staff VALUES (?,?)", staff, money);
    }
    return found->second;
  }

  sql::connection& db_;
  cash_sums sums_;
  sql::statement add_movement_;
  sql::statement add_to_quarter_;
  sql::statement add_payment_;
  sql::statement find_payment_;
  std::optional<currency> usual_currency_;
  std::map<std::tuple<account_id, currency, std::string>, cash_totals> totals_;
  bool is_void_ = false;  // the record being applied
  std::uint64_t seq_ = 0;
  cash_position position_ = 0;
};

}  // namespace

fold_definition cash_fold_definition() {
  return {.schema = kCashSchema,
          .make = [](sql::connection& db) { return std::make_unique<cash_fold>(db); }};
}

}  // namespace chepiao
