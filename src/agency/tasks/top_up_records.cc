#include "agency/tasks/top_up_records.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "agency/tasks/money_desk.h"
#include "agency/tasks/publication.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/base/currency_digits.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao::bureau {
namespace {

constexpr auto kFineDigits = 4;
constexpr auto kTopUpReferenceMax = std::size_t{64};
constexpr auto kClosedTopUpsKept = std::chrono::days{90};  // providers stop notifying after three
constexpr auto kEveryTopUp =
    "SELECT user, method, amount, state, created_at, paid_at, reference, id, currency "
    "FROM top_ups";

top_up top_up_in(sql::statement const& row) {
  auto out = top_up{};
  auto id = std::string{};
  auto code = std::string{};
  read_row(row, out.user, out.method, out.amount, out.state, out.created_at, out.paid_at,
           out.reference, id, code);
  code.copy(out.money.code.data(), out.money.code.size());
  out.id = parse_payment_id(id).value_or(payment_id{});
  return out;
}

std::optional<top_up> find_top_up(sql::connection& db, payment_id id) {
  auto const text = to_text(id);
  auto query = db.prepare(fmt::format("{} WHERE id = ?", kEveryTopUp));
  return fill(query, text).step() ? std::optional{top_up_in(query)} : std::nullopt;
}

bool has_room_for_top_up(sql::connection& db, account_id user, instant now) {
  auto query = db.prepare(
      "SELECT count(*) FILTER (WHERE created_at > ?2), count(*), "
      "(SELECT count(*) FROM top_ups WHERE state = 0) FROM top_ups WHERE state = 0 AND user = ?1");
  fill(query, user, now - kTopUpPayableFor).step();
  return value_at<std::size_t>(query, 0) < kPayableTopUpsMax &&
         value_at<std::size_t>(query, 1) < kOpenTopUpsOfUserMax &&
         value_at<std::size_t>(query, 2) < kOpenTopUpsMax;
}

std::optional<top_up> store_top_up(sql::connection& db, top_up const& wanted) {
  if (auto known = find_top_up(db, wanted.id)) {
    return known;
  }
  if (!has_room_for_top_up(db, wanted.user, wanted.created_at)) {
    return std::nullopt;
  }
  run_once(db, "DELETE FROM top_ups WHERE state = 2 AND created_at < ?",
           wanted.created_at - kClosedTopUpsKept);
  run_once(db,
           "INSERT INTO top_ups (id, user, method, amount, created_at, currency) "
           "VALUES (?, ?, ?, ?, ?, ?)",
           to_text(wanted.id), wanted.user, wanted.method, wanted.amount, wanted.created_at,
           wanted.money.text());
  return wanted;
}

agency::change_funds recharge_of(top_up const& paid) {
  return {.user = paid.user,
          .why = agency::change_funds::reason::recharge,
          .amount = fine_units_of(paid.amount, paid.money),
          .request = request_digest(account_id{}, fmt::format("top-up {}", to_text(paid.id)))};
}

// The same for its credit and its reversals.
std::string remark_of(top_up const& paid) {
  return fmt::format("{} {}", paid.method, to_text(paid.id));
}

std::optional<top_up> reversed_top_up(sql::connection& db, top_up_reversal const& what) {
  if (what.payment) return find_top_up(db, *what.payment);
  auto query = db.prepare(fmt::format("{} WHERE method = ? AND reference = ?", kEveryTopUp));
  return fill(query, what.method, what.payment_reference).step() ? std::optional{top_up_in(query)}
                                                                 : std::nullopt;
}

// What the top-up has added to the balance, less its reversals.
agency::fine_units left_of_top_up(sql::connection& db, top_up const& paid) {
  auto query = db.prepare(
      "SELECT coalesce(sum(c.amount), 0) FROM funds_changes c JOIN funds_remarks r"
      " ON r.user = c.user AND r.request = c.request WHERE c.user = ? AND c.staff = 0"
      " AND r.remark = ?");
  auto const remark = remark_of(paid);
  fill(query, paid.user, remark).step();
  return value_at<agency::fine_units>(query, 0);
}

// Nothing if the balance is as the reversal leaves it.
std::optional<agency::change_funds> change_for(sql::connection& db,
                                               top_up const& paid,
                                               top_up_reversal const& what) {
  auto out = recharge_of(paid);
  out.request = request_digest(account_id{}, fmt::format("reversal {}", what.reference));
  auto debited = db.prepare("SELECT amount FROM funds_changes WHERE request = ?");
  if (fill(debited, out.request).step()) {
    out.amount = agency::fine_units{} - value_at<agency::fine_units>(debited, 0);
    out.request = request_digest(account_id{}, fmt::format("cancelled {}", what.reference));
    return what.is_cancelled ? std::optional{out} : std::nullopt;
  }
  // Alipay reports the refund that closes a trade with the sum of all its refunds.
  out.amount = agency::fine_units{} -
               std::min(fine_units_of(what.amount, what.money), left_of_top_up(db, paid));
  return what.is_completed && count(out.amount) < 0 ? std::optional{out} : std::nullopt;
}

// Whether staff have deducted the reversed amount themselves. A remark under the debit's request
// ties the deduction to it, so that one deduction stands for one reversal.
bool match_deduction(writer& w, top_up const& paid, agency::change_funds const& debit) {
  auto query = w.db().prepare(
      "SELECT c.id FROM funds_changes c WHERE c.user = ?1 AND c.why = ?2 AND c.amount = ?3"
      " AND c.at >= ?4 AND NOT EXISTS (SELECT 1 FROM funds_remarks r WHERE r.user = ?1"
      " AND r.request <> ?5 AND r.remark = 'deduction ' || CAST(c.id AS TEXT)) ORDER BY c.id");
  if (!fill(query, paid.user, agency::change_funds::reason::deduction, debit.amount,
            paid.created_at, debit.request)
           .step()) {
    return false;
  }
  w.write([&w, debit, remark = fmt::format("deduction {}", query.integer(0))] {
    run_once(w.db(), "INSERT OR REPLACE INTO funds_remarks VALUES (?, ?, ?)", debit.user,
             debit.request, remark);
  });
  return true;
}

// After the journal, so that a top-up is never stored as paid without its credit.
void mark_paid(writer& w, payment_id id, std::string reference) {
  w.write_after([&w, id, reference = std::move(reference), now = w.now()] {
    run_once(w.db(),
             "UPDATE top_ups SET state = 1, paid_at = ?, reference = ? WHERE id = ? AND state <> 1",
             now, reference, to_text(id));
  });
}

}  // namespace

agency::fine_units fine_units_of(minor_units amount, currency money) {
  return agency::fine_units{rescale_amount(count(amount), minor_digits(money), kFineDigits)};
}

std::optional<minor_units> minor_units_of(agency::fine_units amount, currency money) {
  auto const out =
      minor_units{rescale_amount(agency::count(amount), kFineDigits, minor_digits(money))};
  return fine_units_of(out, money) == amount ? std::optional{out} : std::nullopt;
}

// The limits are checked while writing, where the top-ups of the same batch are visible.
void top_up_records::begin(top_up wanted, told<std::optional<top_up>> done) {
  using stored = writer::writing<std::optional<top_up>>;
  writer_.ask_to_write(std::move(done), [this, wanted = std::move(wanted)]() mutable {
    wanted.created_at = writer_.now();
    return result<stored>{
        [this, wanted = std::move(wanted)] { return store_top_up(writer_.db(), wanted); }};
  });
}

void top_up_records::credit(payment_id id,
                            minor_units paid,
                            std::string reference,
                            told<void> done) {
  writer_.ask(std::move(done),
              [this, id, paid, reference = std::move(reference)]() -> result<void> {
                auto const known = find_top_up(writer_.db(), id);
                if (!known) return refuse(refusal_code::unknown_payment);
                if (paid != known->amount || reference.size() > kTopUpReferenceMax ||
                    (!known->reference.empty() && known->reference != reference)) {
                  return refuse(refusal_code::payment_mismatch);
                }
                TRY(change_funds_once(writer_, recharge_of(*known), remark_of(*known)));
                mark_paid(writer_, id, reference);
                return {};
              });
}

void top_up_records::close(payment_id id, told<void> done) {
  writer_.ask(std::move(done), [this, id]() -> result<void> {
    auto const known = find_top_up(writer_.db(), id);
    if (!known) return refuse(refusal_code::unknown_payment);
    if (is_recorded(writer_.db(), recharge_of(*known)).has_value()) {
      mark_paid(writer_, id, {});  // a crash came between the credit and its mark
    } else {
      writer_.write([this, id] {
        run_once(writer_.db(), "UPDATE top_ups SET state = 2 WHERE id = ? AND state = 0",
                 to_text(id));
      });
    }
    return {};
  });
}

void top_up_records::reverse(top_up_reversal what, told<void> done) {
  writer_.ask(std::move(done), [this, what = std::move(what)]() -> result<void> {
    auto const paid = reversed_top_up(writer_.db(), what);
    if (!paid || paid->state != top_up_state::paid) return refuse(refusal_code::unknown_payment);
    if (what.method != paid->method || what.money != paid->money) {
      return refuse(refusal_code::payment_mismatch);
    }
    auto const change = change_for(writer_.db(), *paid, what);
    if (!change || (change->is_reversal() && match_deduction(writer_, *paid, *change))) return {};
    return change_funds_once(writer_, *change, remark_of(*paid));
  });
}

std::optional<top_up> top_up_records::find(payment_id id) const {
  return room_.with([&](auto& db) { return find_top_up(db, id); });
}

std::vector<top_up> top_up_records::open(std::optional<account_id> user) const {
  return room_.with([&](auto& db) {
    return rows_of<top_up>(db,
                           fmt::format("{} WHERE state = 0 AND (?1 IS NULL OR user = ?1) "
                                       "ORDER BY created_at DESC, user, id",
                                       kEveryTopUp),
                           kOpenTopUpsMax, top_up_in, user);
  });
}

std::vector<top_up> top_up_records::paid(std::string_view method,
                                         instant from,
                                         instant until) const {
  return room_.with([&](auto& db) {
    return rows_of<top_up>(
        db,
        fmt::format("{} WHERE method = ? AND paid_at >= ? AND paid_at < ? ORDER BY paid_at, id",
                    kEveryTopUp),
        std::numeric_limits<std::size_t>::max(), top_up_in, method, from, until);
  });
}

}  // namespace chepiao::bureau
