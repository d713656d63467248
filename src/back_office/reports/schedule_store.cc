#include "back_office/reports/schedule_store.h"

#include <ranges>
#include <utility>

#include "back_office/reports/refusals.h"
#include "platform/base/bytes.h"
#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

cell details_cell(std::int64_t schedule_no) {
  return {"report_schedules.details", static_cast<std::uint64_t>(schedule_no)};
}

// The name, then one recipient a line.
std::string details_of(report_schedule const& schedule) {
  auto out = schedule.name;
  for (auto const& address : schedule.recipients) {
    out += '\n' + address;
  }
  return out;
}

void set_details(report_schedule& schedule, std::string_view details) {
  auto const name_end = details.find('\n');
  schedule.name = details.substr(0, name_end);
  if (name_end != std::string_view::npos) {
    for (auto const line : std::views::split(details.substr(name_end + 1), '\n')) {
      schedule.recipients.emplace_back(line.begin(), line.end());
    }
  }
}

}  // namespace

std::vector<report_schedule> schedule_store::select(std::optional<std::string_view> id) const {
  return db_.read([&](sql::connection& db) {
    auto row = db.prepare(
        "SELECT id, report, frequency, format, language, owner, done_until, queued, last_sent_at, "
        "last_send_key, schedule_no, details FROM report_schedules WHERE ?1 IS NULL OR id = ?1 "
        "ORDER BY schedule_no");
    auto out = std::vector<report_schedule>{};
    for (fill(row, id); row.step();) {
      auto& s = out.emplace_back();
      read_row(row, s.id, s.report, s.frequency, s.format, s.language, s.owner, s.done_until.days,
               s.queued, s.last_sent_at, s.last_send_key);
      try {
        set_details(s, cipher_.open(row.blob(11), details_cell(row.integer(10))));
      } catch (corrupt_bytes const&) {
        s.recipients.clear();  // it stays listed, so that staff can repair or delete it
      }
    }
    return out;
  });
}

std::vector<report_schedule> schedule_store::all() const {
  return select(std::nullopt);
}

std::optional<report_schedule> schedule_store::find(std::string_view id) const {
  auto found = select(id);
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

result<void> schedule_store::put(report_schedule const& s) {
  return db_.write([&](sql::connection& db) -> result<void> {
    auto place = db.prepare(
        "SELECT coalesce(max(schedule_no) FILTER (WHERE id = ?1), max(schedule_no) + 1, 1), "
        "count(*) FILTER (WHERE id != ?1) FROM report_schedules");
    fill(place, s.id).step();
    auto const schedule_no = place.integer(0);
    auto const others = place.integer(1);
    place.reset();
    if (others >= kSchedulesMax) return refuse(refusal_code::too_many_report_schedules);
    run_once(db,
             "INSERT OR REPLACE INTO report_schedules VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
             schedule_no, s.id, s.report, s.frequency, s.format, s.language, s.owner,
             s.done_until.days, s.queued, s.last_sent_at, s.last_send_key,
             cipher_.seal(details_of(s), details_cell(schedule_no)));
    return {};
  });
}

bool schedule_store::remove(std::string_view id) {
  return db_.write([&](sql::connection& db) {
    run_once(db, "DELETE FROM report_schedules WHERE id = ?", id);
    return db.changes() > 0;
  });
}

}  // namespace chepiao::reports
