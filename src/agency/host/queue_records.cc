#include "agency/host/queue_records.h"

#include <set>

#include "platform/db/transaction.h"

namespace chepiao::host {
namespace {

std::int64_t row_of_account(account_id id) {
  return static_cast<std::int64_t>(std::to_underlying(id));
}

}  // namespace

void queue_records::add(agency::office_no office, queued_pnr const& what) {
  auto const lock = std::lock_guard{file_.mutex};
  insert(office, what);
  trim(office);
}

void queue_records::insert(agency::office_no office, queued_pnr const& what) {
  file_.db
      .prepare("INSERT OR IGNORE INTO queue (office, name, pnr, at, why) VALUES (?, ?, ?, ?, ?)")
      .bind(1, office.text())
      .bind(2, what.queue)
      .bind(3, what.pnr)
      .bind(4, what.at.time_since_epoch().count())
      .bind(5, what.why)
      .run();
}

void queue_records::trim(agency::office_no office) {
  file_.db
      .prepare(
          "DELETE FROM queue WHERE number IN (SELECT number FROM queue WHERE office = ? "
          "ORDER BY number DESC LIMIT -1 OFFSET ?)")
      .bind(1, office.text())
      .bind(2, static_cast<std::int64_t>(kQueueMax))
      .run();
}

void queue_records::remove(agency::office_no office, std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  file_.db.prepare("DELETE FROM queue WHERE office = ? AND number = ?")
      .bind(1, office.text())
      .bind(2, number)
      .run();
}

std::optional<queued_pnr> queue_records::next(agency::office_no office,
                                              std::string_view queue,
                                              std::int64_t number) {
  auto const lock = std::lock_guard{file_.mutex};
  auto row = file_.db.prepare(
      "SELECT number, pnr, at, why FROM queue WHERE office = ? AND name = ? AND number > ? "
      "ORDER BY number LIMIT 1");
  row.bind(1, office.text()).bind(2, queue).bind(3, number);
  if (!row.step()) {
    return std::nullopt;
  }
  return queued_pnr{.number = row.integer(0),
                    .queue = std::string{queue},
                    .pnr = row.integer(1),
                    .at = instant{milliseconds{row.integer(2)}},
                    .why = std::string{row.text(3)}};
}

std::vector<std::string> queue_records::names(agency::office_no office) {
  auto const lock = std::lock_guard{file_.mutex};
  auto rows = file_.db.prepare("SELECT DISTINCT name FROM queue WHERE office = ? ORDER BY name");
  rows.bind(1, office.text());
  auto out = std::vector<std::string>{};
  while (rows.step()) {
    out.emplace_back(rows.text(0));
  }
  return out;
}

std::int64_t queue_records::heard(account_id account) {
  auto const lock = std::lock_guard{file_.mutex};
  return last_heard(account);
}

std::int64_t queue_records::last_heard(account_id account) {
  auto row = file_.db.prepare("SELECT notice FROM heard WHERE account = ?");
  row.bind(1, row_of_account(account));
  return row.step() ? row.integer(0) : 0;
}

void queue_records::hear(account_id account,
                         std::int64_t last_notice,
                         std::span<queued_notice const> items) {
  auto const lock = std::lock_guard{file_.mutex};
  auto const before = last_heard(account);
  if (last_notice <= before) return;
  auto work = transaction{file_.db};
  auto offices = std::set<agency::office_no>{};
  for (auto const& each : items) {
    if (each.notice <= before) continue;
    insert(each.office, each.item);
    offices.insert(each.office);
  }
  for (auto const office : offices) trim(office);
  file_.db.prepare("INSERT OR REPLACE INTO heard (account, notice) VALUES (?, ?)")
      .bind(1, row_of_account(account))
      .bind(2, last_notice)
      .run();
  work.commit();
}

}  // namespace chepiao::host
