#include "back_office/counter/limit_ledger.h"

#include <limits>
#include <utility>

#include <fmt/format.h>

#include "back_office/counter/approval_refusals.h"
#include "back_office/counter/cash_movements.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

constexpr auto kSelectLimitEntries =
    "SELECT id, status, staff, kind, amount, beneficiary, at, started_at, decided_by, decided_at, "
    "failure, currency, request FROM limit_entries ";
// Within the limit, an entry serves only its day's sum and the repeats of its request.
constexpr auto kCountedEntriesKeptFor = std::chrono::days{31};
// A request without a key cannot be told from a new one, so a decline must not bar it for ever.
constexpr auto kKeylessDeclineHoldsFor = std::chrono::hours{1};

cell limit_request_cell(std::int64_t id) {
  return {"limit_entries.request", static_cast<std::uint64_t>(id)};
}

bool fits_limit(sql::connection& db,
                limit_holder const& holder,
                limit_kind kind,
                minor_units amount) {
  if (!holder.limit) return true;
  if (amount == kUnlimitedAmount) return false;
  auto used = db.prepare(
      "SELECT ifnull(sum(amount), 0) FROM limit_entries "
      "WHERE charged_to = ? AND day = ? AND kind = ?");
  fill(used, holder.account, holder.today.days, kind).step();
  return sql::value_at<minor_units>(used, 0) + amount <= *holder.limit;
}

std::int64_t insert_limit_entry(sql::connection& db,
                                limit_status status,
                                limit_holder const& holder,
                                limit_claim const& claim) {
  auto added = db.prepare(
      "INSERT INTO limit_entries (status, staff, fingerprint, kind, currency, amount, beneficiary, "
      "at, charged_to, day, attempts, failure) "
      "VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, '') RETURNING id");
  auto const charged_to = status == limit_status::within_limit ? holder.account : account_id{};
  fill(added, status, holder.account, claim.fingerprint, claim.kind, claim.money, claim.amount,
       claim.beneficiary, holder.now, charged_to, holder.today.days)
      .step();
  auto const id = added.integer(0);
  added.run();
  return id;
}

std::int64_t begin_attempt(sql::connection& db, std::int64_t id, instant now) {
  run_once(db,
           "UPDATE limit_entries SET attempts = attempts + 1, started_at = ifnull(started_at, ?) "
           "WHERE id = ?",
           now, id);
  return id;
}

// What an earlier entry of the same request decides. Nothing if the request is measured anew.
std::optional<result<void>> verdict_on_repeat(limit_entry const& earlier,
                                              limit_claim const& claim,
                                              instant now) {
  auto const is_keyless = claim.repeatable_for == milliseconds{0};
  auto const is_safe =
      !earlier.started_at || (!is_keyless && now < *earlier.started_at + claim.repeatable_for);
  switch (earlier.status) {
    case limit_status::within_limit:
      if (is_safe && claim.amount <= earlier.amount) return result<void>{};
      break;
    case limit_status::done:
      if (is_keyless) break;
      [[fallthrough]];
    case limit_status::approved:
      if (!is_safe) return refuse(refusal_code::approval_used);
      if (claim.amount > earlier.amount) return refuse(refusal_code::approval_outdated);
      return result<void>{};
    case limit_status::declined:
      if (is_keyless && now >= earlier.decided_at.value_or(now) + kKeylessDeclineHoldsFor) break;
      return refuse(refusal_code::approval_declined);
    case limit_status::pending:
    case limit_status::failed:
    case limit_status::expired:
      break;
  }
  return std::nullopt;
}

}  // namespace

result<std::int64_t> limit_ledger::claim(limit_holder const& holder, limit_claim const& claim) {
  return db_.write([&](sql::connection& db) -> result<std::int64_t> {
    auto same = db.prepare(fmt::format(
        "{}WHERE fingerprint = ? AND staff = ? ORDER BY id DESC LIMIT 1", kSelectLimitEntries));
    auto const earlier = read(fill(same, claim.fingerprint, holder.account), holder.now);
    if (!earlier.empty()) {
      if (auto const verdict = verdict_on_repeat(earlier[0], claim, holder.now)) {
        TRY(*verdict);
        return begin_attempt(db, earlier[0].id, holder.now);
      }
    }
    auto const is_pending = !earlier.empty() && earlier[0].status == limit_status::pending;
    if (!fits_limit(db, holder, claim.kind, claim.amount)) {
      if (!is_pending) TRY(add_pending(db, holder, claim));
      return refuse(refusal_code::approval_required);
    }
    // A new day or a higher limit has made the approval needless.
    if (is_pending) run_once(db, "DELETE FROM limit_entries WHERE id = ?", earlier[0].id);
    run_once(db,
             "DELETE FROM limit_entries WHERE id IN"
             " (SELECT id FROM limit_entries WHERE status = ? AND at < ? LIMIT 100)",
             limit_status::within_limit, instant{holder.now - kCountedEntriesKeptFor});
    return begin_attempt(db, insert_limit_entry(db, limit_status::within_limit, holder, claim),
                         holder.now);
  });
}

result<void> limit_ledger::add_pending(sql::connection& db,
                                       limit_holder const& holder,
                                       limit_claim const& claim) {
  auto waiting = db.prepare(
      "SELECT count(*), count(CASE WHEN staff = ? THEN 1 END), "
      "count(CASE WHEN meaning = ? THEN 1 END) FROM limit_entries WHERE status = ? AND at > ?");
  fill(waiting, holder.account, claim.meaning, limit_status::pending,
       instant{holder.now - kPendingFor})
      .step();
  // A page that is opened again sends a new key, and both requests would be approved.
  if (waiting.integer(2) > 0) return refuse(refusal_code::already_requested);
  if (waiting.integer(0) >= kPendingMax || waiting.integer(1) >= kPendingPerEmployeeMax) {
    return refuse(refusal_code::too_many_approvals);
  }
  auto const id = insert_limit_entry(db, limit_status::pending, holder, claim);
  auto const request = requests_.seal(claim.request, limit_request_cell(id));
  run_once(db, "UPDATE limit_entries SET request = ?, meaning = ? WHERE id = ?", request,
           claim.meaning, id);
  return {};
}

void limit_ledger::release(std::int64_t id) {
  db_.write([&](sql::connection& db) {
    run_once(db, "UPDATE limit_entries SET attempts = attempts - 1 WHERE id = ?", id);
    run_once(db, "UPDATE limit_entries SET started_at = NULL WHERE id = ? AND attempts = 0", id);
    run_once(db, "DELETE FROM limit_entries WHERE id = ? AND attempts = 0 AND status = ?", id,
             limit_status::within_limit);
  });
}

result<limit_entry> limit_ledger::decidable(sql::connection& db,
                                            std::int64_t id,
                                            account_id by,
                                            instant now) const {
  auto entry = find(db, id, now);
  if (!entry) return refuse(refusal_code::unknown_approval);
  if (by == entry->staff || by == entry->beneficiary) return refuse(refusal_code::own_request);
  if (entry->status == limit_status::expired) return refuse(refusal_code::approval_expired);
  return *std::move(entry);
}

result<limit_entry> limit_ledger::approve(std::int64_t id, limit_holder const& approver) {
  return db_.write([&](sql::connection& db) -> result<limit_entry> {
    auto entry = TRY(decidable(db, id, approver.account, approver.now));
    if (entry.status == limit_status::approved) return entry;
    if (entry.status != limit_status::pending) return refuse(refusal_code::approval_decided);
    if (!fits_limit(db, approver, entry.kind, entry.amount))
      return refuse(refusal_code::above_own_limit);
    run_once(db,
             "UPDATE limit_entries SET status = ?1, decided_by = ?2, charged_to = ?2, decided_at = "
             "?3, day = ?4 WHERE id = ?5",
             limit_status::approved, approver.account, approver.now, approver.today.days, id);
    return find(db, id, approver.now).value();
  });
}

result<limit_entry> limit_ledger::decline(std::int64_t id, account_id by, instant now) {
  return db_.write([&](sql::connection& db) -> result<limit_entry> {
    auto const entry = TRY(decidable(db, id, by, now));
    if (entry.status != limit_status::pending) return refuse(refusal_code::approval_decided);
    run_once(db, "UPDATE limit_entries SET status = ?, decided_by = ?, decided_at = ? WHERE id = ?",
             limit_status::declined, by, now, id);
    return find(db, id, now).value();
  });
}

void limit_ledger::finish(std::int64_t id, std::string_view failure) {
  // Most entries were within the limit, and are spared a second transaction.
  if (!find(id, instant{})) return;
  db_.write([&](sql::connection& db) {
    if (failure.empty()) {
      // Also one that an overlapping attempt has given up on.
      run_once(db,
               "UPDATE limit_entries SET status = ?, failure = '', charged_to = decided_by WHERE "
               "id = ? AND status IN (?, ?)",
               limit_status::done, id, limit_status::approved, limit_status::failed);
    } else {
      run_once(db,
               "UPDATE limit_entries SET status = ?, failure = ?,"
               " charged_to = CASE WHEN attempts = 0 THEN 0 ELSE charged_to END WHERE id = ? AND "
               "status = ?",
               limit_status::failed, failure, id, limit_status::approved);
    }
  });
}

std::vector<limit_entry> limit_ledger::read(sql::statement& rows, instant now) const {
  auto out = std::vector<limit_entry>{};
  while (rows.step()) {
    auto& e = out.emplace_back();
    read_row(rows, e.id, e.status, e.staff, e.kind, e.amount, e.beneficiary, e.at, e.started_at,
             e.decided_by, e.decided_at, e.failure);
    e.money = currency_in_column(rows, 11);
    if (!rows.is_null(12)) e.request = requests_.open(rows.blob(12), limit_request_cell(e.id));
    if (e.status == limit_status::pending && now >= e.at + kPendingFor)
      e.status = limit_status::expired;
  }
  return out;
}

std::optional<limit_entry> limit_ledger::find(sql::connection& db,
                                              std::int64_t id,
                                              instant now) const {
  auto row = db.prepare(fmt::format("{}WHERE id = ? AND status <> 0", kSelectLimitEntries));
  auto found = read(fill(row, id), now);
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

std::optional<limit_entry> limit_ledger::find(std::int64_t id, instant now) const {
  return db_.read([&](sql::connection& db) { return find(db, id, now); });
}

std::vector<limit_entry> limit_ledger::list(approval_query const& query, instant now) const {
  auto const text =
      fmt::format("{}WHERE status <> 0 AND id < ?1{}{} ORDER BY id DESC LIMIT ?6",
                  kSelectLimitEntries, query.staff ? " AND staff = ?2" : "",
                  query.only_open ? " AND (status = ?3 OR (status = ?4 AND at > ?5))" : "");
  return db_.read([&](sql::connection& db) {
    auto rows = db.prepare(text);
    fill(rows, query.before.value_or(std::numeric_limits<std::int64_t>::max()), query.staff,
         limit_status::approved, limit_status::pending, instant{now - kPendingFor}, query.limit);
    return read(rows, now);
  });
}

expiry_result limit_ledger::delete_expired(expiry_request const& request) {
  return db_.write([&](sql::connection& db) {
    run_once(
        db,
        "DELETE FROM limit_entries WHERE id IN (SELECT id FROM limit_entries WHERE at < ? LIMIT ?)",
        request.cutoff, request.limit);
    auto const deleted = std::int64_t{db.changes()};
    return deleted > 0 ? expiry_result{.deleted = deleted, .next = request.after} : expiry_result{};
  });
}

}  // namespace chepiao
