#include "agency/tasks/schedule_runner.h"

#include <utility>
#include <vector>

#include <fmt/format.h>

#include "agency/tasks/where.h"
#include "platform/base/bytes.h"
#include "platform/base/guarded_clock.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kAtOnce = 50;
constexpr auto kLate = std::chrono::minutes{1};
constexpr auto kMadeUpFor = std::chrono::days{1};  // by run_all

}  // namespace

constinit std::string_view const kScheduleColumns =
    "id, user, name, times, zone, when_late, is_on, next_at, last_at, last_task, last_refusal, "
    "sealed";

schedule_row schedule_in(sql::statement const& row, cipher const& seal) {
  auto out = schedule_row{};
  auto& s = out.what;
  auto sealed = std::vector<std::byte>{};
  read_row(row, s.id, s.user, s.name, s.times, s.zone, s.when_late, s.is_on, out.next_at,
           out.last_at, out.last_task, out.last_refusal, sealed);
  try {
    s.order = seal.open(sealed, {"schedules.order", std::to_underlying(s.user)});
  } catch (corrupt_bytes const&) {  // the clerk refuses what is empty, and its owner hears of it
  }
  return out;
}

std::vector<std::byte> sealed_order(schedule const& s, cipher const& seal) {
  return seal.seal(s.order, {"schedules.order", std::to_underlying(s.user)});
}

std::optional<instant> next_time(schedule const& s, instant after, time_zones const& zones) {
  if (auto const once = parse_rfc3339(s.times)) {
    return *once > after ? once : std::nullopt;
  }
  auto const times = cron::parse(s.times);
  return times ? times->next(after, s.zone, zones) : std::nullopt;
}

schedule_runner::schedule_runner(writer& w, publisher& p, parts given)
    : writer_{w}, publisher_{p}, given_{given}, inbox_{w.db()} {}

void schedule_runner::find_next() {
  auto query = writer_.db().prepare(
      "SELECT next_at FROM schedules WHERE next_at IS NOT NULL ORDER BY next_at LIMIT 1");
  next_ = query.step() ? std::optional{value_at<instant>(query, 0)} : std::nullopt;
}

std::optional<instant> schedule_runner::next_due() const {
  return is_in_doubt(given_.time) ? std::nullopt : next_;
}

void schedule_runner::look(instant now) {
  if (next_due().value_or(instant::max()) > now) {
    return;
  }
  auto const due = rows_of<schedule_row>(
      writer_.db(),
      fmt::format("SELECT {} FROM schedules WHERE next_at <= ? ORDER BY next_at, id",
                  kScheduleColumns),
      kAtOnce, [&](auto const& row) { return schedule_in(row, given_.seal); }, now);
  for (auto const& one : due) {
    run(one, now);
  }
  writer_.when_durable([this](auto) { find_next(); });
}

result<agency::accepted_task> schedule_runner::publish(schedule const& s, instant due) {
  auto p = TRY(given_.clerk.draw_up(s, due));
  p.wish.user = s.user;
  p.source = task_source::schedule;
  p.request_id = fmt::format("schedule-{}-{}", s.id, due.time_since_epoch().count());
  TRY(publisher_.complete(p));
  return publisher_.publish(std::move(p));
}

void schedule_runner::run(schedule_row const& row, instant now) {
  auto const& s = row.what;
  auto const due = *row.next_at;
  auto const is_late = now - due > kLate;
  auto const makes_up = s.when_late == misfire::run_all;
  auto const is_run =
      !is_late || s.when_late == misfire::run_once || (makes_up && now - due <= kMadeUpFor);
  auto const after = !is_late ? due : makes_up ? std::max(due, now - kMadeUpFor) : now;
  auto const next = next_time(s, after, given_.zones);
  auto task = agency::task_id{};
  auto refusal_text = std::string{};
  if (is_run) {
    if (auto const published = publish(s, due)) {
      task = published->task;
    } else {
      refusal_text = row_of(published.error().code).wire_code;
    }
  }
  writer_.write_after(
      [this, id = s.id, user = s.user, name = s.name, due, next, task, refusal_text, is_run, now] {
        run_once(writer_.db(),
                 "UPDATE schedules SET next_at = ?, last_at = ?, last_task = ?, last_refusal = ? "
                 "WHERE id = ? AND next_at = ?",  // unless its owner has just changed it
                 next, due, task, refusal_text, id, due);
        if (!is_run) {
          inbox_.add(user, {.kind = notice_kind::schedule_refused,
                            .subject = fmt::format("{}{}", name, kScheduleMissed),
                            .at = now});
        } else if (!refusal_text.empty()) {
          inbox_.add(user, {.kind = notice_kind::schedule_refused,
                            .subject = fmt::format("{}: {}", name, refusal_text),
                            .at = now});
        }
      });
}

}  // namespace chepiao::bureau
