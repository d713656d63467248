#include "retail/watch/watch_records.h"

#include <algorithm>
#include <utility>

#include "platform/db/transaction.h"
#include "retail/watch/wish_bytes.h"

namespace chepiao {
namespace {

constexpr auto kWatchDatabase = "watch.db";

constexpr auto kWatchTables = R"sql(
CREATE TABLE jobs (
  id               INTEGER PRIMARY KEY,
  account          INTEGER NOT NULL,
  created_at       INTEGER NOT NULL,
  state            INTEGER NOT NULL,
  wish             BLOB    NOT NULL,
  order_id         TEXT
) STRICT;
CREATE INDEX jobs_of_account ON jobs (account, created_at);
CREATE TABLE news (
  job         INTEGER NOT NULL REFERENCES jobs,
  at          INTEGER NOT NULL,
  step        INTEGER NOT NULL,
  why         TEXT    NOT NULL,
  departure   TEXT    NOT NULL,
  place_class TEXT    NOT NULL
) STRICT;
CREATE INDEX news_of_job ON news (job);
)sql";

constexpr auto kWaitlistColumns = R"sql(
ALTER TABLE jobs ADD COLUMN waits_order TEXT;
ALTER TABLE jobs ADD COLUMN waits_last TEXT;
ALTER TABLE jobs ADD COLUMN waits_not_before INTEGER NOT NULL DEFAULT 0;
)sql";

// The order of a job's news was that of SQLite's rowid, which PostgreSQL lacks.
constexpr auto kNumberedNews = R"sql(
CREATE TABLE numbered_news (
  job         INTEGER NOT NULL REFERENCES jobs,
  at          INTEGER NOT NULL,
  step        INTEGER NOT NULL,
  why         TEXT    NOT NULL,
  departure   TEXT    NOT NULL,
  place_class TEXT    NOT NULL,
  number      INTEGER PRIMARY KEY
) STRICT;
INSERT INTO numbered_news SELECT job, at, step, why, departure, place_class, rowid FROM news;
DROP TABLE news;
ALTER TABLE numbered_news RENAME TO news;
CREATE INDEX news_of_job ON news (job);
)sql";
constexpr auto kPostgresNumberedNews = "ALTER TABLE news ADD COLUMN number INTEGER PRIMARY KEY;";

constexpr auto kColumns = std::string_view{
    "SELECT id, account, created_at, state, wish, order_id, waits_order, "
    "waits_last, waits_not_before, progress FROM jobs "};

template <typename Id>
std::int64_t number_of(Id id) {
  return static_cast<std::int64_t>(std::to_underlying(id));
}

instant moment(std::int64_t ms) {
  return instant{milliseconds{ms}};
}

watch_job read_job(sql::statement const& row) {
  return {.id = watch_id{static_cast<std::uint64_t>(row.integer(0))},
          .account = account_id{static_cast<std::uint64_t>(row.integer(1))},
          .wish = wish_of_bytes(row.blob(4)),
          .created_at = moment(row.integer(2)),
          .state = static_cast<watch_state>(row.integer(3)),
          .order = parse_order_id(row.text(5)),
          .waits = {.order = parse_order_id(row.text(6)),
                    .last = parse_order_id(row.text(7)),
                    .not_before = moment(row.integer(8))},
          .progress = progress_of_bytes(row.blob(9))};
}

void bind_order(sql::statement& to, int at, std::optional<order_id> order) {
  if (order) {
    to.bind(at, to_text(*order));
  } else {
    to.bind_null(at);
  }
}

void write_waiting(sql::connection& db, watch_id job, watch_waiting const& waits) {
  auto update = db.prepare(
      "UPDATE jobs SET waits_order = ?, waits_last = ?, waits_not_before = ? WHERE id = ?");
  bind_order(update, 1, waits.order);
  bind_order(update, 2, waits.last);
  update.bind(3, waits.not_before.time_since_epoch().count()).bind(4, number_of(job)).run();
}

void write_progress(sql::connection& db, watch_id job, watch_progress const& progress) {
  auto const bytes = bytes_of(progress);
  db.prepare("UPDATE jobs SET progress = ? WHERE id = ?")
      .bind_blob(1, bytes)
      .bind(2, number_of(job))
      .run();
}

std::vector<watch_news> news_of(sql::connection& db, watch_id job) {
  auto rows = db.prepare(
      "SELECT at, step, why, departure, place_class FROM news WHERE job = ? ORDER BY number DESC "
      "LIMIT ?");
  rows.bind(1, number_of(job)).bind(2, std::int64_t{watch_records::kNewsShown});
  auto out = std::vector<watch_news>{};
  while (rows.step()) {
    out.push_back({.at = moment(rows.integer(0)),
                   .what = static_cast<watch_news::step>(rows.integer(1)),
                   .why = std::string{rows.text(2)},
                   .departure = parse_departure_id(rows.text(3)),
                   .place_class = std::string{rows.text(4)}});
  }
  std::ranges::reverse(out);
  return out;
}

}  // namespace

store_definition watch_jobs_store() {
  return {.name = kWatchDatabase,
          .postgres_name = "watch_jobs",
          .loss = "watch jobs",
          .is_in_first_release = true,
          .has_personal_data = true,
          .backup = backup_phase::by_module,
          .migrations = {{1, kWatchTables},
                         {2, kWaitlistColumns},
                         {3, kNumberedNews, kPostgresNumberedNews},
                         {4, "ALTER TABLE jobs ADD COLUMN progress BLOB;"}},
          .additive_migrations = {{3, 4}},
          .plain_blobs = {"jobs.wish", "jobs.progress"},
          .exempt = {{"an account keeps its latest 50 ended jobs", {"jobs"}},
                     {"a job keeps its latest news", {"news"}}}};
}

watch_records::watch_records(std::filesystem::path const& data_folder)
    : db_{open_store(data_folder, watch_jobs_store())} {}

void watch_records::add_news(watch_id job, watch_news const& n) {
  db_.prepare(
         "INSERT INTO news (job, at, step, why, departure, place_class) VALUES (?, ?, ?, ?, ?, ?)")
      .bind(1, number_of(job))
      .bind(2, n.at.time_since_epoch().count())
      .bind(3, std::int64_t{std::to_underlying(n.what)})
      .bind(4, n.why)
      .bind(5, n.departure ? to_text(*n.departure) : std::string{})
      .bind(6, n.place_class)
      .run();
  db_.prepare(
         "DELETE FROM news WHERE job = ?1 AND number <= "
         "(SELECT number FROM news WHERE job = ?1 ORDER BY number DESC LIMIT 1 OFFSET ?2)")
      .bind(1, number_of(job))
      .bind(2, std::int64_t{kNewsShown})
      .run();
}

// All but the latest that are over.
void watch_records::forget_ended(account_id account) {
  constexpr auto kOld = std::string_view{
      "(SELECT id FROM jobs WHERE account = ?1 AND state != 0 "
      "ORDER BY created_at DESC, id DESC LIMIT -1 OFFSET ?2)"};
  for (auto const* from : {"DELETE FROM news WHERE job IN ", "DELETE FROM jobs WHERE id IN "}) {
    db_.prepare(std::string{from} += kOld)
        .bind(1, number_of(account))
        .bind(2, std::int64_t{kEndedKept})
        .run();
  }
}

void watch_records::add(watch_job const& job) {
  auto const lock = std::lock_guard{mutex_};
  auto const wish = bytes_of(job.wish);
  auto all = transaction{db_};
  forget_ended(job.account);
  db_.prepare("INSERT INTO jobs (id, account, created_at, state, wish) VALUES (?, ?, ?, ?, ?)")
      .bind(1, number_of(job.id))
      .bind(2, number_of(job.account))
      .bind(3, job.created_at.time_since_epoch().count())
      .bind(4, std::int64_t{std::to_underlying(job.state)})
      .bind_blob(5, wish)
      .run();
  for (auto const& each : job.news) {
    add_news(job.id, each);
  }
  all.commit();
  on_change_(job.account);
}

void watch_records::write(std::span<change const> changes) {
  if (changes.empty()) {
    return;
  }
  auto const lock = std::lock_guard{mutex_};
  auto all = transaction{db_};
  auto accounts = std::vector<account_id>{};
  for (auto const& each : changes) {
    auto update =
        db_.prepare("UPDATE jobs SET state = ?, order_id = coalesce(?, order_id) WHERE id = ?");
    update.bind(1, std::int64_t{std::to_underlying(each.state)}).bind(3, number_of(each.job));
    bind_order(update, 2, each.order);
    update.run();
    auto const is_there = db_.changes() > 0;  // else its account was erased meanwhile
    if (is_there && each.news) {
      add_news(each.job, *each.news);
    }
    if (is_there && each.waits) {
      write_waiting(db_, each.job, *each.waits);
    }
    if (is_there && each.progress) {
      write_progress(db_, each.job, *each.progress);
    }
    auto owner = db_.prepare("SELECT account FROM jobs WHERE id = ?");
    if (owner.bind(1, number_of(each.job)).step()) {
      accounts.push_back(account_id{static_cast<std::uint64_t>(owner.integer(0))});
    }
  }
  all.commit();
  std::ranges::for_each(accounts, std::ref(on_change_));
}

void watch_records::forget(account_id account) {
  auto const lock = std::lock_guard{mutex_};
  auto all = transaction{db_};
  for (auto const* sql : {"DELETE FROM news WHERE job IN (SELECT id FROM jobs WHERE account = ?)",
                          "DELETE FROM jobs WHERE account = ?"}) {
    db_.prepare(sql).bind(1, number_of(account)).run();
  }
  all.commit();
}

std::vector<watch_job> watch_records::watching() const {
  auto const lock = std::lock_guard{mutex_};
  auto rows = db_.prepare(std::string{kColumns} + "WHERE state = 0 ORDER BY created_at, id");
  auto out = std::vector<watch_job>{};
  while (rows.step()) {
    out.push_back(read_job(rows));
  }
  return out;
}

std::optional<watch_job> watch_records::find(watch_id id) const {
  auto const lock = std::lock_guard{mutex_};
  auto rows = db_.prepare(std::string{kColumns} + "WHERE id = ?");
  rows.bind(1, number_of(id));
  if (!rows.step()) {
    return std::nullopt;
  }
  auto job = read_job(rows);
  job.news = news_of(db_, id);
  return job;
}

std::vector<watch_job> watch_records::of(account_id account, std::size_t limit) const {
  auto const lock = std::lock_guard{mutex_};
  auto rows =
      db_.prepare(std::string{kColumns} + "WHERE account = ? ORDER BY created_at DESC, id LIMIT ?");
  rows.bind(1, number_of(account)).bind(2, static_cast<std::int64_t>(limit));
  auto out = std::vector<watch_job>{};
  while (rows.step()) {
    out.push_back(read_job(rows));
  }
  for (auto& each : out) {
    each.news = news_of(db_, each.id);
  }
  return out;
}

void watch_records::backup_to(std::filesystem::path const& folder) const {
  using std::filesystem::perms;
  auto const lock = std::lock_guard{mutex_};
  sql::backup(db_, folder / kWatchDatabase);
  std::filesystem::permissions(folder / kWatchDatabase, perms::owner_read | perms::owner_write);
}

}  // namespace chepiao
