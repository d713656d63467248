#include "agency/tasks/task_desk.h"

#include <utility>

#include <fmt/format.h>

#include "agency/tasks/disruption_store.h"
#include "agency/tasks/expired_rows.h"
#include "agency/tasks/fare_records.h"
#include "agency/tasks/list_limits.h"
#include "agency/tasks/papers.h"
#include "agency/tasks/pnr_claims.h"
#include "agency/tasks/publisher.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/search_index.h"
#include "agency/tasks/settled_result.h"
#include "agency/tasks/task_lines.h"
#include "agency/tasks/task_papers.h"
#include "agency/tasks/task_query.h"
#include "agency/tasks/ticket_payments.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kReasonMax = std::size_t{500};
constexpr auto kErasedAtOnce = 1000;  // tasks: terminals must not wait for more

// The last of the user's next tasks; nothing when there are none.
std::optional<agency::task_id> end_of_step(sql::connection& db,
                                           account_id user,
                                           agency::task_id after) {
  auto query = db.prepare(
      "SELECT max(id) FROM (SELECT id FROM tasks WHERE user = ? AND id > ? ORDER BY id LIMIT ?)");
  fill(query, user, after, kErasedAtOnce).step();
  return value_at<std::optional<agency::task_id>>(query, 0);
}

void erase_tasks(sql::connection& db,
                 account_id user,
                 agency::task_id after,
                 agency::task_id last) {
  constexpr auto kOver =
      "(SELECT id FROM tasks WHERE user = ? AND id > ? AND id <= ? AND ended_at IS NOT NULL)";
  for (auto const* table :
       {"papers", "search_keys", "uploads", "callback_attempts", "callbacks", "task_remarks"}) {
    run_once(db, fmt::format("DELETE FROM {} WHERE task IN {}", table, kOver), user, after, last);
  }
  run_once(db, fmt::format("UPDATE filings SET callback_url = '' WHERE task IN {}", kOver), user,
           after, last);
}

void erase_person(sql::connection& db, account_id user) {
  erase_disruptions(db, user);
  for (auto const* table :
       {"schedules", "notices", "endpoints", "watchers", "low_marks", "funds_remarks",
        "notice_preferences", "notice_emails", "announcements", "alerted_applicants"}) {
    run_once(db, fmt::format("DELETE FROM {} WHERE user = ?", table), user);
  }
}

}  // namespace

task_desk::task_desk(
    writer& w, publisher& p, search_index& index, reading_room& room, cipher const& seal)
    : writer_{w}, publisher_{p}, index_{index}, room_{room}, seal_{seal} {}

void task_desk::publish(publication p, told<published_task> tell) {
  if (auto const fine = publisher_.complete(p); !fine) {
    tell(std::unexpected{fine.error()});
    return;
  }
  // A page shows its line in the books at once.
  auto const books = p.source == task_source::api ? writer::books::may_lag : writer::books::needed;
  auto decide = [this, p = std::move(p)]() mutable -> result<published_task> {
    auto out = published_task{TRY(publisher_.publish(std::move(p)))};
    if (!out.is_repeated) {
      auto const task = writer_.state().find(out.task).value();
      out.state = task.state;
      out.fee = task.what.wish.fee;
    }
    return out;
  };
  writer_.ask(std::move(tell), std::move(decide), books);
}

void task_desk::delete_expired(expiry_request request, told<expiry_result> tell) {
  auto decide = [this, request]() mutable -> result<writer::writing<expiry_result>> {
    // Tasks say whose a PNR is.
    request.cutoff = std::min<instant>(request.cutoff, writer_.now() - kClaimLifetime);
    return [this, request] { return delete_expired_rows(writer_.db(), request); };
  };
  writer_.ask_to_write(std::move(tell), std::move(decide));
}

void task_desk::cancel(agency::task_id task, told<void> tell) {
  writer_.ask(std::move(tell), [this, task]() -> result<void> {
    TRY(writer_.carry_out(agency::cancel_task{task}));
    return {};
  });
}

namespace {

result<void> check_staff_refund(writer& w,
                                agency::settle_task const& word,
                                agency::fine_units refund) {
  auto left = agency::fine_units{};
  auto is_own = false;
  for (auto const& fare : find_refundable_fares(w, word.task)) {
    left = left + fare.amount;
    is_own = is_own || fare.payer == word.staff;
  }
  if (refund > left || word.says != agency::settle_task::verdict::was_done) {
    return refuse(refusal_code::invalid_field, "refund");
  }
  return is_own ? refuse(refusal_code::not_allowed, "refund") : result<void>{};
}

}  // namespace

void task_desk::decide(staff_word word,
                       std::string reason,
                       told<void> tell,
                       agency::fine_units refund,
                       std::vector<std::string> ticket_numbers) {
  if (reason.size() > kReasonMax) {
    tell(refuse(refusal_code::invalid_field, "reason"));
    return;
  }
  writer_.ask(
      std::move(tell),
      [this, word, refund, reason = std::move(reason),
       numbers = std::move(ticket_numbers)]() mutable -> result<void> {
        auto* const settled = std::get_if<agency::settle_task>(&word);
        auto const before = settled != nullptr ? writer_.state().find(settled->task) : std::nullopt;
        if (settled != nullptr) {
          settled->paid_before = tickets_paid_at(writer_.db(), settled->task, writer_.now());
        }
        auto const command = std::visit([](auto const& one) { return agency::command{one}; }, word);
        auto const refunds = before && !is_over(before->state) && refund > agency::fine_units{};
        if (refunds) {
          TRY(check_staff_refund(writer_, *settled, refund));
        }
        TRY(writer_.carry_out(command));
        if (refunds) {
          credit_reported_refund(writer_, settled->task, refund);
        }
        if (before && !is_over(before->state)) {
          writer_.write([this, settlement = *settled, numbers = std::move(numbers)] {
            auto stored = papers{writer_.db(), seal_};
            index_.add(settlement.task,
                       store_settled_result(writer_.db(), stored, settlement, numbers));
          });
        }
        if (reason.empty()) {
          return {};
        }
        auto const [task, staff] =
            std::visit([](auto const& one) { return std::pair{one.task, one.staff}; }, word);
        writer_.write([this, task, staff, at = writer_.now(), reason = std::move(reason)] {
          run_once(writer_.db(),
                   "INSERT INTO task_remarks (task, at, staff, text) VALUES (?, ?, ?, ?)", task, at,
                   staff, reason);
        });
        return {};
      });
}

std::optional<task_row> task_desk::find(agency::task_id task) const {
  return room_.with([&](auto& db) { return find_task(db, task); });
}

std::optional<task_row> task_desk::find(account_id user, std::string_view request_id) const {
  auto const request = request_digest(user, request_id);
  return room_.with([&](auto& db) -> std::optional<task_row> {
    auto query = db.prepare(
        fmt::format("SELECT {} FROM tasks WHERE user = ? AND request = ?", kTaskColumns));
    return fill(query, user, request).step() ? std::optional{task_in(query)} : std::nullopt;
  });
}

page<task_row> task_desk::list(task_filter const& wanted, page_place at) const {
  return room_.with([&](auto& db) { return query_tasks(db, wanted, at); });
}

std::int64_t task_desk::search_key(std::string_view typed) const {
  return index_.key_of(typed);
}

bool task_desk::is_search_complete() const {
  return index_.is_complete();
}

std::map<agency::task_state, std::uint64_t> task_desk::open(
    std::vector<account_id> const& users,
    std::vector<agency::office_no> const& or_offices,
    std::vector<agency::terminal_id> const& or_terminals) const {
  auto only = where{};
  only.add("state < ?", agency::task_state::done);
  only.in_scope(users, or_offices, or_terminals);
  return room_.with([&](auto& db) {
    auto query = db.prepare(
        fmt::format("SELECT state, count(*) FROM tasks INDEXED BY tasks_in_state{} GROUP BY state",
                    only.text(db)));
    only.bind(query);
    auto out = std::map<agency::task_state, std::uint64_t>{};
    while (query.step()) {
      out[value_at<agency::task_state>(query, 0)] = value_at<std::uint64_t>(query, 1);
    }
    return out;
  });
}

std::vector<task_event_row> task_desk::timeline(agency::task_id task) const {
  auto const read = [](sql::statement const& row) {
    auto out = task_event_row{};
    read_row(row, out.seq, out.at, out.what, out.state, out.terminal, out.lease, out.mode,
             out.reason, out.candidates, out.score, out.staff);
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<task_event_row>(
        db,
        "SELECT seq, at, what, state, terminal, lease, mode, reason, candidates, score, staff "
        "FROM timeline WHERE task = ? ORDER BY seq, place",
        kListRowsMax, read, task);
  });
}

std::vector<attempt_row> task_desk::attempts(agency::task_id task) const {
  auto const read = [](sql::statement const& row) {
    auto out = attempt_row{};
    read_row(row, out.lease, out.terminal, out.mode, out.taken_at, out.ended_at, out.state,
             out.reason);
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<attempt_row>(
        db,
        "SELECT lease, terminal, mode, taken_at, ended_at, state, reason FROM attempts "
        "WHERE task = ? ORDER BY lease",
        kListRowsMax, read, task);
  });
}

std::vector<task_remark> task_desk::remarks(agency::task_id task) const {
  auto const read = [](sql::statement const& row) {
    auto out = task_remark{};
    read_row(row, out.at, out.staff, out.text);
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<task_remark>(
        db, "SELECT at, staff, text FROM task_remarks WHERE task = ? ORDER BY number", kListRowsMax,
        read, task);
  });
}

std::optional<std::string> task_desk::parameters(agency::task_id task) const {
  return room_.with([&](auto& db) { return parameters_of(db, seal_, task); });
}

std::optional<filed_terms> task_desk::terms_of(agency::task_id task) const {
  return room_.with([&](auto& db) -> std::optional<filed_terms> {
    auto query = db.prepare("SELECT callback_url, credential FROM filings WHERE task = ?");
    if (!fill(query, task).step()) {
      return std::nullopt;
    }
    auto out = filed_terms{};
    read_row(query, out.callback_url, out.credential);
    out.choices = papers{db, seal_}.read({task, paper_kind::choices}, 0, kInlineMax);
    return out;
  });
}

std::optional<result_size> task_desk::result_of(agency::task_id task) const {
  return room_.with([&](auto& db) -> std::optional<result_size> {
    auto const all = papers{db, seal_};
    auto const lease = lease_of_result(db, all, task);
    if (!lease) {
      return std::nullopt;
    }
    return result_size{.bytes = all.size_of({task, paper_kind::result, *lease}),
                       .error = all.read({task, paper_kind::error, *lease}, 0, kInlineMax)};
  });
}

std::string task_desk::result_part(agency::task_id task, std::uint64_t start) const {
  return room_.with([&](auto& db) {
    auto const all = papers{db, seal_};
    auto const lease = lease_of_result(db, all, task);
    return lease ? all.read({task, paper_kind::result, *lease}, start, kInlineMax) : std::string{};
  });
}

void task_desk::log_host_command(agency::terminal_id terminal,
                                 std::optional<agency::lease_id> named,
                                 log_entry entry) {
  auto record = [this, terminal, named, entry = std::move(entry)](auto refused) mutable {
    if (refused) {
      return;
    }
    auto leases = writer_.state().leases_of(terminal);
    if (named) {
      std::erase_if(leases, [&](auto const& each) { return each.lease != *named; });
    }
    if (leases.size() != 1) {  // a guess could show one user's passengers to another
      return;
    }
    writer_.write([this, held = leases.front(), entry = std::move(entry)] {
      auto store = papers{writer_.db(), seal_};
      append_host_command(store, held.task, held.lease, entry);
    });
  };
  writer_.enqueue(std::move(record), writer::books::may_lag);
}

std::vector<attempt_log> task_desk::command_log(agency::task_id task) const {
  auto leases = std::vector<agency::lease_id>{};
  for (auto const& each : attempts(task)) {
    leases.push_back(each.lease);
  }
  return room_.with([&](auto& db) { return read_command_log(papers{db, seal_}, task, leases); });
}

void task_desk::erase(account_id user, told<void> tell) {
  erase_after({}, user, std::move(tell));
}

void task_desk::erase_after(agency::task_id after, account_id user, told<void> tell) {
  writer_.enqueue([this, after, user, tell = std::move(tell)](auto no) mutable {
    if (no) {
      tell(refuse(*no));
      return;
    }
    auto const last = end_of_step(writer_.db(), user, after);
    writer_.write([this, after, user, last] {
      last ? erase_tasks(writer_.db(), user, after, *last) : erase_person(writer_.db(), user);
    });
    writer_.when_durable([this, last, user, tell = std::move(tell)](auto failed) mutable {
      if (failed) {
        tell(refuse(*failed));
      } else if (last) {
        erase_after(*last, user, std::move(tell));
      } else {
        tell({});
      }
    });
  });
}

}  // namespace chepiao::bureau
