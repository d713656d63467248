#include "agency/tasks/callback_desk.h"

#include <algorithm>
#include <utility>

#include "agency/tasks/callback_sender.h"
#include "agency/tasks/list_limits.h"
#include "agency/tasks/reading_room.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kEveryCallback =
    "SELECT task, user, url, state, attempts, created_at, iif(state = 0, next_at, NULL), "
    "(SELECT status FROM callback_attempts a WHERE a.task = callbacks.task AND number = attempts) "
    "FROM callbacks";

// Each filter has an index that ends in the task. For several users SQLite seeks each one's rows
// and leaves them at the first that is too old for the page, so no filter scans the table.
std::string_view index_clause(callback_filter const& wanted) {
  if (wanted.users.empty()) {
    return wanted.state ? " INDEXED BY callbacks_in_state" : "";
  }
  return wanted.state ? " INDEXED BY callbacks_of_in_state" : " INDEXED BY callbacks_of";
}

callback_row callback_in(sql::statement const& row) {
  auto out = callback_row{};
  read_row(row, out.task, out.user, out.url, out.state, out.attempts, out.created_at, out.next_at,
           out.last_status);
  return out;
}

bool has_disabled(sql::connection& db, account_id user, std::string_view url) {
  auto query =
      db.prepare("SELECT 1 FROM endpoints WHERE user = ? AND url = ? AND disabled_at IS NOT NULL");
  return fill(query, user, endpoint_of(url)).step();
}

std::optional<callback_row> find_callback(sql::connection& db, agency::task_id task) {
  auto const found = rows_of<callback_row>(db, fmt::format("{} WHERE task = ?", kEveryCallback), 1,
                                           callback_in, task);
  return found.empty() ? std::nullopt : std::optional{found.front()};
}

}  // namespace

callback_desk::callback_desk(writer& w, callback_sender& sender, reading_room& room)
    : writer_{w}, sender_{sender}, room_{room} {}

page<callback_row> callback_desk::list(callback_filter const& wanted, page_place at) const {
  auto only = where{};
  only.among("user", wanted.users);
  only.equal("state", wanted.state);
  if (wanted.is_of_disruption == true) only.add("task > ?", kDisruptionCallbacksFrom);
  // With two upper bounds the index might be entered at the wrong one.
  if (wanted.is_of_disruption == false) {
    at.before = std::min(at.before > 0 ? at.before : UINT64_MAX, kDisruptionCallbacksFrom);
  }
  auto const select = fmt::format("{}{}", kEveryCallback, index_clause(wanted));
  return room_.with([&](auto& db) {
    return page_of<callback_row>(db, select, only, "task", at, callback_in,
                                 [](auto const& row) { return row.task; });
  });
}

std::optional<callback_row> callback_desk::find(agency::task_id task) const {
  return room_.with([&](auto& db) { return find_callback(db, task); });
}

std::vector<callback_attempt_row> callback_desk::attempts(agency::task_id task) const {
  auto const read = [](sql::statement const& row) {
    auto out = callback_attempt_row{};
    read_row(row, out.number, out.at, out.status, out.said);
    return out;
  };
  return room_.with([&](auto& db) {
    return rows_of<callback_attempt_row>(
        db, "SELECT number, at, status, said FROM callback_attempts WHERE task = ? ORDER BY number",
        kListRowsMax, read, task);
  });
}

std::vector<endpoint_row> callback_desk::endpoints(std::vector<account_id> const& users) const {
  auto only = where{};
  only.among("user", users);
  return room_.with([&](auto& db) {
    auto query = db.prepare(fmt::format(
        "SELECT user, url, failing_since, disabled_at FROM endpoints{} ORDER BY user, url LIMIT {}",
        only.text(db), kListRowsMax));
    only.bind(query);
    auto out = std::vector<endpoint_row>{};
    while (query.step()) {
      auto& row = out.emplace_back();
      read_row(query, row.user, row.url, row.failing_since, row.disabled_at);
    }
    return out;
  });
}

void callback_desk::replay(agency::task_id task, told<void> tell) {
  writer_.ask(std::move(tell), [this, task]() -> result<void> {
    auto const found = find_callback(writer_.db(), task);
    if (!found) {
      return refuse(refusal_code::unknown_message);
    }
    if (has_disabled(writer_.db(), found->user, found->url)) {
      return refuse(refusal_code::not_allowed);
    }
    writer_.write([this, task, now = writer_.now()] {
      run_once(writer_.db(),
               "UPDATE callbacks SET state = 0, round = 0, next_at = ? WHERE task = ?", now, task);
    });
    writer_.when_durable([this, user = found->user](auto) { sender_.find(user); });
    return {};
  });
}

void callback_desk::replay(account_id user, instant from, instant until, told<std::uint64_t> tell) {
  using replaying = writer::writing<std::uint64_t>;
  writer_.ask_to_write(std::move(tell), [this, user, from, until]() -> result<replaying> {
    writer_.when_durable([this, user](auto) { sender_.find(user); });
    return [this, user, from, until, now = writer_.now()] {
      run_once(writer_.db(),
               "UPDATE callbacks INDEXED BY callbacks_missed SET state = 0, round = 0, next_at = ? "
               "WHERE user = ? AND state <> 1 AND created_at >= ? AND created_at < ?",
               now, user, from, until);
      return static_cast<std::uint64_t>(writer_.db().changes());
    };
  });
}

void callback_desk::enable(account_id user, std::string url, told<void> tell) {
  writer_.ask(std::move(tell), [this, user, endpoint = endpoint_of(url)]() -> result<void> {
    writer_.write([this, user, endpoint] {
      run_once(writer_.db(), "DELETE FROM endpoints WHERE user = ? AND url = ?", user, endpoint);
    });
    return {};
  });
}

}  // namespace chepiao::bureau
