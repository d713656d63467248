#include "back_office/voucher_register/register_fold.h"

#include <memory>
#include <optional>
#include <string>
#include <variant>

#include "back_office/voucher_register/register_entry.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kRegisterSchema = R"sql(
CREATE TABLE voucher_register(
  number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, voucher INTEGER UNIQUE, order_id TEXT,
  staff INTEGER NOT NULL, at INTEGER NOT NULL, was_voided INTEGER NOT NULL DEFAULT 0);
CREATE INDEX voucher_register_by_order ON voucher_register(order_id);
CREATE TABLE voucher_history(
  line INTEGER PRIMARY KEY, number INTEGER NOT NULL, at INTEGER NOT NULL, step INTEGER NOT NULL,
  amount INTEGER NOT NULL, order_id TEXT, staff INTEGER NOT NULL);
CREATE INDEX voucher_history_by_number ON voucher_history(number);
CREATE INDEX voucher_history_by_order ON voucher_history(order_id);
)sql";

std::optional<std::string> order_column(std::optional<order_id> id) {
  return id ? std::optional{to_text(*id)} : std::nullopt;
}

class register_fold final : public reporting_fold {
 public:
  explicit register_fold(sql::connection& db)
      : db_{db},
        by_voucher_{db.prepare("SELECT number FROM voucher_register WHERE voucher = ?")},
        by_order_{
            db.prepare("SELECT number FROM voucher_register WHERE order_id = ? AND kind IN (?,?)")},
        add_entry_{db.prepare("INSERT INTO voucher_register VALUES (NULL,?,?,?,?,?,0)")},
        add_line_{db.prepare("INSERT INTO voucher_history VALUES (NULL,?,?,?,?,?,?)")} {}

  void apply(std::uint64_t, record const& r) override {
    now_ = r.at;
    for (auto const& each : r.events) {
      std::visit([this](auto const& e) { fold(e); }, each);
    }
  }

 private:
  template <typename Event>
  void fold(Event const& e) {
    on(e);
    if constexpr (requires { e.refunded_to; }) {
      for (auto const& part : e.refunded_to) {
        if (auto const known = number_of(part.voucher)) {
          log(known, {.step = register_step::returned, .amount = part.amount, .order = e.order});
        } else {  // it replaces a void one
          credit(part.voucher, {.amount = part.amount, .order = e.order});
        }
      }
    }
  }

  void on(auto const& /*about no voucher or pass*/) {}

  // A card is issued in the record that pays for it.
  void on(payment_captured const& e) { captured_ = e.amount; }
  void on(card_issued const& e) {
    auto const is_pass = e.voucher == voucher_id{};
    issue(is_pass ? register_kind::pass : register_kind::gift_card, e.voucher,
          {.amount = is_pass ? minor_units{} : captured_, .order = e.order});
  }

  void on(card_refunded const& e) {
    auto const order = to_text(e.order);
    auto const is_void = e.amount == minor_units{};
    log(number_in(fill(by_order_, order, register_kind::gift_card, register_kind::pass)),
        {.step = is_void ? register_step::voided : register_step::refunded,
         .amount = e.amount,
         .order = e.order,
         .staff = e.staff});
    credit(e.voucher, {.amount = e.amount, .order = e.order, .staff = e.staff});
  }
  void on(tickets_refunded const& e) {
    credit(e.voucher, {.amount = e.amount, .order = e.order, .staff = e.staff});
  }
  void on(discount_returned const& e) { credit(e.voucher, {.amount = e.amount, .order = e.order}); }
  void on(tickets_compensated const& e) {
    credit(e.voucher, {.amount = e.amount(), .order = e.order, .staff = e.staff});
  }

  void on(voucher_redeemed const& e) {
    log(e.voucher, {.step = register_step::redeemed, .amount = e.amount, .order = e.order});
  }

  void on(voucher_adjusted const& e) {
    if (e.amount > minor_units{}) {
      issue(e.is_opening ? register_kind::imported : register_kind::goodwill, e.voucher,
            {.amount = e.amount, .staff = e.staff});
    } else {
      log(e.voucher,
          {.step = register_step::voided, .amount = minor_units{} - e.amount, .staff = e.staff});
    }
  }

  void on(reversal_recorded const& e) {
    if (e.what.state == reversal_state::inquiry) return;
    auto const is_over = e.what.state == reversal_state::cancelled;
    log(e.voucher, {.step = is_over ? register_step::unblocked : register_step::blocked,
                    .amount = e.what.amount});
  }

  void credit(voucher_id voucher, register_line const& line) {
    if (voucher != voucher_id{}) issue(register_kind::credit, voucher, line);
  }

  // Adds to the voucher if it exists.
  void issue(register_kind kind, voucher_id voucher, register_line line) {
    if (auto const known = number_of(voucher)) {
      line.step = register_step::credited;
      return log(known, line);
    }
    auto const id = voucher == voucher_id{} ? std::nullopt : std::optional{voucher};
    auto const order = order_column(line.order);
    fill(add_entry_, kind, id, order, line.staff, now_).run();
    auto latest = db_.prepare("SELECT max(number) FROM voucher_register");
    log(number_in(latest), line);
  }

  void log(voucher_id voucher, register_line const& line) { log(number_of(voucher), line); }
  void log(std::optional<std::int64_t> number, register_line const& line) {
    if (!number) return;
    auto const order = order_column(line.order);
    fill(add_line_, *number, now_, line.step, line.amount, order, line.staff).run();
    if (line.step == register_step::voided) {
      run_once(db_, "UPDATE voucher_register SET was_voided = 1 WHERE number = ?", *number);
    }
  }

  std::optional<std::int64_t> number_of(voucher_id voucher) {
    return voucher == voucher_id{} ? std::nullopt : number_in(fill(by_voucher_, voucher));
  }
  static std::optional<std::int64_t> number_in(sql::statement& query) {
    auto const reset = reset_after{query};
    return query.step() ? std::optional{query.integer(0)} : std::nullopt;
  }

  sql::connection& db_;
  sql::statement by_voucher_;
  sql::statement by_order_;
  sql::statement add_entry_;
  sql::statement add_line_;
  instant now_{};
  minor_units captured_{};
};

}  // namespace

fold_definition voucher_register_fold() {
  return {.schema = kRegisterSchema,
          .make = [](sql::connection& db) { return std::make_unique<register_fold>(db); }};
}

}  // namespace chepiao
