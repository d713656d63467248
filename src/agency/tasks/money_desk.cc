#include "agency/tasks/money_desk.h"

#include <utility>

#include "agency/tasks/list_limits.h"
#include "agency/tasks/publication.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao::bureau {
namespace {

constexpr auto kRemarkMax = std::size_t{500};
constexpr auto kEntriesOfTaskMax = 100;
constexpr auto kLowBalancesMax = std::size_t{50'000};  // as many as there can be members
constexpr auto kEveryEntry =
    "SELECT id, at, user, from_fund, to_fund, amount, task, type, terminal FROM entries";

entry_row entry_in(sql::statement const& row) {
  auto out = entry_row{};
  read_row(row, out.id, out.at, out.user, out.from, out.to, out.amount, out.task, out.type,
           out.terminal);
  return out;
}

}  // namespace

std::optional<bool> is_recorded(sql::connection& db, agency::change_funds const& what) {
  auto query = db.prepare(
      "SELECT user = ? AND why = ? AND amount = ? AND task IS ? FROM funds_changes "
      "WHERE request = ?");
  fill(query, what.user, what.why, what.amount, what.task, what.request);
  return query.step() ? std::optional{value_at<bool>(query, 0)} : std::nullopt;
}

result<void> change_funds_once(writer& w,
                               agency::change_funds const& what,
                               std::string remark,
                               funded_by source) {
  if (auto const is_same = is_recorded(w.db(), what)) {
    return *is_same ? result<void>{} : refuse(refusal_code::idempotency_key_reused);
  }
  auto const is_passed_on = source == funded_by::staff_balance;
  // The rest of the balance is the user's own money, and their credit is the operator's.
  if (is_passed_on && count(what.amount) < 0) {
    auto given = w.db().prepare(
        "SELECT coalesce(sum(amount), 0) FROM funds_changes WHERE user = ? AND staff = ?");
    fill(given, what.user, what.staff).step();
    if (count(value_at<agency::fine_units>(given, 0) + what.amount) < 0) {
      return refuse(refusal_code::insufficient_balance, "given");
    }
    if (count(w.state().funds_of(what.user).cash + what.amount) < 0) {
      return refuse(refusal_code::insufficient_balance, "amount");
    }
  }
  TRY(w.carry_out(is_passed_on ? agency::command{agency::pass_on_funds{what}} : what));
  w.write([&w, what, is_passed_on, remark = std::move(remark)] {
    auto const keep_remark = [&](agency::change_funds const& of) {
      run_once(w.db(), "INSERT OR REPLACE INTO funds_remarks VALUES (?, ?, ?)", of.user, of.request,
               remark);
    };
    keep_remark(what);
    if (is_passed_on) {
      keep_remark(agency::opposite_of(what));
    }
  });
  return {};
}

money_desk::money_desk(writer& w, reading_room& room) : writer_{w}, room_{room} {}

void money_desk::change(agency::change_funds what,
                        std::string request_id,
                        std::string remark,
                        told<void> tell) {
  submit(what, funded_by::the_operator, request_id, std::move(remark), std::move(tell));
}

void money_desk::pass_on(agency::change_funds what,
                         std::string request_id,
                         std::string remark,
                         told<void> tell) {
  submit(what, funded_by::staff_balance, request_id, std::move(remark), std::move(tell));
}

void money_desk::submit(agency::change_funds what,
                        funded_by source,
                        std::string const& request_id,
                        std::string remark,
                        told<void> tell) {
  if (request_id.empty() || request_id.size() > kRequestIdMax) {
    tell(refuse(refusal_code::invalid_field, "requestId"));
    return;
  }
  if (remark.size() > kRemarkMax) {
    tell(refuse(refusal_code::invalid_field, "remark"));
    return;
  }
  what.request = request_digest(what.staff, request_id);
  writer_.ask(std::move(tell), [this, what, source, remark = std::move(remark)]() mutable {
    return change_funds_once(writer_, what, std::move(remark), source);
  });
}

void money_desk::post_sale(agency::post_sale what,
                           std::string_view request_id,
                           std::string remark,
                           told<void> tell) {
  what.change.request = request_digest(what.change.staff, request_id);
  writer_.ask(std::move(tell), [this, what, remark = std::move(remark)]() -> result<void> {
    if (auto const is_same = is_recorded(writer_.db(), what.change)) {
      return *is_same ? result<void>{} : refuse(refusal_code::idempotency_key_reused);
    }
    TRY(writer_.carry_out(what));
    writer_.write([this, change = what.change, remark] {
      for (auto const& request : {change.request, agency::opposite_of(change).request}) {
        run_once(writer_.db(), "INSERT OR REPLACE INTO funds_remarks VALUES (?, ?, ?)", change.user,
                 request, remark);
      }
    });
    return {};
  });
}

void money_desk::set_credit(agency::set_credit what, told<void> tell) {
  writer_.ask(std::move(tell), [this, what]() -> result<void> {
    TRY(writer_.carry_out(what));
    return {};
  });
}

void money_desk::warn_below(std::vector<low_mark> all, told<void> tell) {
  writer_.ask(std::move(tell), [this, all = std::move(all)]() mutable -> result<void> {
    writer_.write([this, all = std::move(all), now = writer_.now()] {
      keep_low_marks(writer_.db(), all, now);
    });
    return {};
  });
}

agency::funds money_desk::balance(account_id user) const {
  return room_.with([&](auto& db) {
    auto query = db.prepare("SELECT cash, held, credit FROM balances WHERE user = ?");
    auto out = agency::funds{};
    if (fill(query, user).step()) {
      read_row(query, out.cash, out.held, out.credit);
    }
    return out;
  });
}

std::map<account_id, agency::fine_units> money_desk::credit_limits() const {
  return room_.with([](auto& db) {
    auto out = std::map<account_id, agency::fine_units>{};
    auto rows = db.prepare("SELECT user, credit FROM balances WHERE credit <> 0");
    while (rows.step()) {
      out.emplace(value_at<account_id>(rows, 0), value_at<agency::fine_units>(rows, 1));
    }
    return out;
  });
}

std::vector<low_balance_row> money_desk::low_balances() const {
  auto const read = [](sql::statement const& row) {
    auto out = low_balance_row{};
    read_row(row, out.user, out.cash, out.mark);
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<low_balance_row>(
        db,
        "SELECT user, coalesce(cash, 0) AS free, amount FROM low_marks LEFT JOIN balances "
        "USING (user) WHERE coalesce(cash, 0) < amount ORDER BY free, user",
        kLowBalancesMax, read);
  });
}

page<entry_row> money_desk::entries(account_id user,
                                    page_place at,
                                    time_span when,
                                    entry_filter of) const {
  auto only = where{};
  only.add("user = ?", user);
  only.within("entries", "at", when.from, when.until);
  only.equal("terminal", of.terminal);
  only.equal(of.terminal ? "+type" : "type", of.type);  // the terminal's index is more selective
  return room_.with([&](auto& db) {
    return page_of<entry_row>(db, kEveryEntry, only, "id", at, entry_in,
                              [](auto const& row) { return row.id; });
  });
}

std::vector<entry_row> money_desk::entries_of(agency::task_id task) const {
  return room_.with([&](auto& db) {
    return rows_of<entry_row>(db, fmt::format("{} WHERE task = ? ORDER BY id", kEveryEntry),
                              kEntriesOfTaskMax, entry_in, task);
  });
}

page<funds_row> money_desk::changes(funds_filter const& wanted, page_place at) const {
  auto const read = [](sql::statement const& row) {
    auto out = funds_row{};
    read_row(row, out.id, out.at, out.user, out.why, out.amount, out.staff, out.task, out.remark);
    return out;
  };
  auto only = where{};
  only.any_of("c.user", wanted.users);
  only.equal(wanted.users.size() == 1 ? "+why" : "why", wanted.why);
  only.within("funds_changes", "at", wanted.from, wanted.until);
  return room_.with([&](auto& db) {
    return page_of<funds_row>(
        db,
        "SELECT id, at, c.user, why, amount, staff, task, coalesce(remark, '') FROM funds_changes "
        "c "
        "LEFT JOIN funds_remarks r ON r.user = c.user AND r.request = c.request",
        only, "id", at, read, [](auto const& row) { return row.id; });
  });
}

std::vector<day_row> money_desk::days(account_id user,
                                      std::int32_t first,
                                      std::int32_t last) const {
  auto const read = [](sql::statement const& row) {
    auto out = day_row{};
    read_row(row, out.day, out.opening, out.credits, out.debits);
    out.closing = out.opening + out.credits - out.debits;
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<day_row>(
        db,
        "SELECT day, opening, credits, debits FROM days WHERE user = ? AND day BETWEEN ? AND ? "
        "ORDER BY day",
        kListRowsMax, read, user, first, last);
  });
}

}  // namespace chepiao::bureau
