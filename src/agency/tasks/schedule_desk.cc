#include "agency/tasks/schedule_desk.h"

#include <utility>

#include <fmt/format.h>

#include "agency/tasks/reading_room.h"
#include "agency/tasks/schedule_runner.h"
#include "agency/tasks/where.h"
#include "agency/tasks/writer.h"
#include "platform/db/values.h"
#include "sales/command/refusals.h"

namespace chepiao::bureau {
namespace {

constexpr auto kSchedulesMax = 200;  // of one user
constexpr auto kNameMax = std::size_t{100};
constexpr auto kTimesMax = std::size_t{200};

result<void> look_at(schedule const& s, instant now, time_zones const& zones) {
  if (s.name.size() > kNameMax) {
    return refuse(refusal_code::invalid_field, "name");
  }
  if (!zones.offset(s.zone, now)) {
    return refuse(refusal_code::invalid_field, "zone");
  }
  if (s.order.empty() || s.order.size() > kInlineMax) {
    return refuse(refusal_code::invalid_field, "order");
  }
  if (s.times.size() > kTimesMax || !next_time(s, now, zones)) {
    return refuse(refusal_code::invalid_field, "times");
  }
  return {};
}

// How many the user has, and whether this is one of them.
std::pair<std::int64_t, bool> schedules_of(sql::connection& db,
                                           account_id user,
                                           std::uint64_t id) {
  auto query =
      db.prepare("SELECT count(*), count(*) FILTER (WHERE id = ?) FROM schedules WHERE user = ?");
  fill(query, id, user).step();
  return {query.integer(0), query.integer(1) != 0};
}

// Whoever heard no answer asks again, and wants no task twice.
std::optional<std::uint64_t> same_as(sql::connection& db,
                                     schedule const& s,
                                     cipher const& seal) {
  auto const sql = fmt::format(
      "SELECT {} FROM schedules WHERE user = ? AND name = ? AND times = ? ORDER BY id",
      kScheduleColumns);
  auto const open = [&](auto const& row) { return schedule_in(row, seal).what; };
  for (auto const& known :
       rows_of<schedule>(db, sql, kSchedulesMax, open, s.user, s.name, s.times)) {
    if (known.zone == s.zone && known.when_late == s.when_late && known.is_on == s.is_on &&
        known.order == s.order) {
      return known.id;
    }
  }
  return std::nullopt;
}

std::uint64_t store(sql::connection& db,
                    schedule const& s,
                    std::vector<std::byte> const& sealed,
                    std::optional<instant> next) {
  if (s.id != 0) {
    run_once(db,
             "UPDATE schedules SET name = ?, times = ?, zone = ?, when_late = ?, is_on = ?, "
             "sealed = ?, next_at = ? WHERE id = ?",
             s.name, s.times, s.zone, s.when_late, s.is_on, sealed, next, s.id);
    return s.id;
  }
  auto query = db.prepare(
      "INSERT INTO schedules (user, name, times, zone, when_late, is_on, sealed, next_at) "
      "VALUES (?, ?, ?, ?, ?, ?, ?, ?) RETURNING id");
  fill(query, s.user, s.name, s.times, s.zone, s.when_late, s.is_on, sealed, next).step();
  return value_at<std::uint64_t>(query, 0);
}

}  // namespace

schedule_desk::schedule_desk(writer& w,
                             schedule_runner& runner,
                             reading_room& room,
                             cipher const& seal,
                             time_zones const& zones)
    : writer_{w}, runner_{runner}, room_{room}, seal_{seal}, zones_{zones} {}

void schedule_desk::put(schedule s, told<std::uint64_t> tell) {
  using storing = writer::writing<std::uint64_t>;
  writer_.ask_to_write(std::move(tell), [this, s = std::move(s)]() mutable -> result<storing> {
    TRY(look_at(s, writer_.now(), zones_));
    auto const [count, is_one] = schedules_of(writer_.db(), s.user, s.id);
    if (s.id != 0 && !is_one) {
      return refuse(refusal_code::not_found);
    }
    if (s.id == 0 && count >= kSchedulesMax) {
      return refuse(refusal_code::too_many_waiting);
    }
    auto const next = s.is_on ? next_time(s, writer_.now(), zones_) : std::nullopt;
    writer_.when_durable([this](auto) { runner_.find_next(); });
    return [this, s = std::move(s), next] {
      auto const same = s.id == 0 ? same_as(writer_.db(), s, seal_) : std::nullopt;
      return same ? *same : store(writer_.db(), s, sealed_order(s, seal_), next);
    };
  });
}

void schedule_desk::drop(account_id user, std::uint64_t id, told<void> tell) {
  writer_.ask(std::move(tell), [this, user, id]() -> result<void> {
    if (!schedules_of(writer_.db(), user, id).second) {
      return refuse(refusal_code::not_found);
    }
    writer_.write([this, id] { run_once(writer_.db(), "DELETE FROM schedules WHERE id = ?", id); });
    writer_.when_durable([this](auto) { runner_.find_next(); });
    return {};
  });
}

std::vector<schedule_row> schedule_desk::list(account_id user) const {
  return room_.with([&](auto& db) {
    return rows_of<schedule_row>(
        db, fmt::format("SELECT {} FROM schedules WHERE user = ? ORDER BY id", kScheduleColumns),
        kSchedulesMax, [&](auto const& row) { return schedule_in(row, seal_); }, user);
  });
}

}  // namespace chepiao::bureau
