#include "cli/watch/assistant_records.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "cli/watch/watch_file.h"
#include "platform/base/bytes.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/hash.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"
#include "platform/text/byte_view.h"
#include "platform/text/hex.h"

namespace chepiao::upstream {
namespace {

constexpr auto kLinesKept = std::int64_t{10'000};

constexpr auto kTables = R"sql(
CREATE TABLE IF NOT EXISTS jobs (
  name         TEXT    PRIMARY KEY,
  grp          TEXT    NOT NULL,
  state        INTEGER NOT NULL DEFAULT 0,
  order_number TEXT    NOT NULL DEFAULT '',
  asked        TEXT    NOT NULL DEFAULT '',
  asked_by     TEXT    NOT NULL DEFAULT '',
  asked_at     INTEGER NOT NULL DEFAULT 0,
  waiting      TEXT    NOT NULL DEFAULT '',
  waiting_by   TEXT    NOT NULL DEFAULT ''
) STRICT;
CREATE TABLE IF NOT EXISTS log (
  id    INTEGER PRIMARY KEY,
  at    INTEGER NOT NULL,
  about TEXT    NOT NULL,
  step  INTEGER NOT NULL,
  text  TEXT    NOT NULL
) STRICT;
CREATE TABLE IF NOT EXISTS sessions (account TEXT PRIMARY KEY, sealed BLOB NOT NULL) STRICT;
CREATE TABLE IF NOT EXISTS answers (account TEXT PRIMARY KEY, text TEXT NOT NULL) STRICT;
CREATE TABLE IF NOT EXISTS old_orders (
  name   TEXT NOT NULL,
  number TEXT NOT NULL,
  PRIMARY KEY (name, number)
) STRICT;
CREATE TABLE IF NOT EXISTS sign_ins (account TEXT PRIMARY KEY) STRICT;
)sql";

// Several processes write it now and then: no write-ahead log, which they would have to share.
watch_database opened(std::filesystem::path const& file,
                      std::optional<cluster_settings> const& cluster) {
  // Release 003bb6a stored no version, so step 1 may find its tables present.
  auto const migrations =
      std::vector<migration>{{0, ""},
                             {1, kTables},
                             {2, "ALTER TABLE jobs ADD COLUMN upgrade TEXT NOT NULL DEFAULT ''"},
                             {3, "ALTER TABLE jobs ADD COLUMN party TEXT NOT NULL DEFAULT ''"}};
  if (cluster) {
    return {*cluster, "records", migrations};
  }
  return watch_database{open_database(file, durability::every_commit_without_wal, migrations)};
}

// From SQLite, for a table of texts and integers.
void copy_missing_rows(sql::connection& from, sql::connection& to, std::string_view table) {
  auto values = std::vector<std::string>{};
  auto columns = from.prepare("SELECT type FROM pragma_table_info(?) ORDER BY cid");
  for (columns.bind(1, table); columns.step();) {
    values.push_back(fmt::format("CAST(? AS {})", columns.text(0)));
  }
  auto insert = to.prepare(
      fmt::format("INSERT OR IGNORE INTO {} VALUES ({})", table, fmt::join(values, ", ")));
  for (auto rows = from.prepare(fmt::format("SELECT * FROM {}", table)); rows.step();) {
    for (auto column = 0; column < std::ssize(values); ++column) {
      insert.bind(column + 1, std::string{rows.text(column)});
    }
    insert.run();
  }
}

secret_key key_in(std::filesystem::path const& file, io& files, rng& chance) {
  auto key = secret_key{};
  if (auto const known = files.read(file, 4096)) {
    if (known->size() != key.size()) {
      throw std::runtime_error{file.string() + " is damaged"};
    }
    std::ranges::copy(*known, key.begin());
    return key;
  }
  chance.fill(key);
  files.write_atomic(file, key);
  return key;
}

cell place_of(std::string const& account) {
  auto const hash = sha256{}.update(account).finish();
  auto row = std::uint64_t{0};
  for (auto i = std::size_t{0}; i < sizeof row; ++i) {
    row = row << 8U | std::to_integer<std::uint64_t>(hash[i]);
  }
  return {"sessions.sealed", row};
}

}  // namespace

assistant_records::assistant_records(std::filesystem::path const& folder, io& files, rng& chance)
    : assistant_records{folder, read_cluster_settings(folder), files, chance} {}

assistant_records::assistant_records(std::filesystem::path const& folder,
                                     std::optional<cluster_settings> const& cluster,
                                     io& files,
                                     rng& chance)
    : database_{opened(folder / "assistant.db", cluster)},
      key_{cluster ? cluster->key : key_in(folder / "assistant.key", files, chance)},
      seal_{std::make_unique<cipher>(key_, chance)} {}

assistant_records::~assistant_records() = default;

void assistant_records::move_to_cluster(std::filesystem::path const& folder,
                                        io& files,
                                        rng& chance) {
  if (!std::filesystem::exists(folder / "assistant.db")) {
    return;
  }
  auto const local = assistant_records{folder, std::nullopt, files, chance};
  auto shared = assistant_records{folder, files, chance};
  copy_missing_rows(local.db_, shared.db_, "jobs");
  copy_missing_rows(local.db_, shared.db_, "old_orders");
  for (auto rows = local.db_.prepare("SELECT account FROM sessions"); rows.step();) {
    if (auto const account = std::string{rows.text(0)}; shared.session(account).empty()) {
      shared.keep_session(account, local.session(account));
    }
  }
  std::filesystem::rename(folder / "assistant.db", folder / "assistant.db.before-cluster");
}

std::string assistant_records::fingerprint(std::string_view text) const {
  auto const key = hmac_sha256(key_, bytes_of("fingerprint"));
  return to_hex(first_half(hmac_sha256(key, bytes_of(text))));
}

void assistant_records::write(std::string_view sql,
                              std::initializer_list<std::string_view> values) {
  auto statement = db_.prepare(sql);
  auto position = 0;
  for (auto const value : values) {
    statement.bind(++position, value);
  }
  statement.run();
}

void assistant_records::take_up(std::string const& name, std::string const& group) {
  auto const lock = std::lock_guard{database_};
  write("INSERT INTO jobs (name, grp) VALUES (?1, ?2) ON CONFLICT (name) DO UPDATE SET grp = ?2",
        {name, group});
}

void assistant_records::leave_groups(std::vector<std::string> const& planned) {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare("SELECT name FROM jobs WHERE grp != ''");
  auto gone = std::vector<std::string>{};
  while (rows.step()) {
    if (std::ranges::find(planned, rows.text(0)) == planned.end()) {
      gone.emplace_back(rows.text(0));
    }
  }
  for (auto const& each : gone) {
    write("UPDATE jobs SET grp = '' WHERE name = ?", {each});
  }
}

job_record assistant_records::job(std::string const& name) const {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare(
      "SELECT state, order_number, asked, asked_by, asked_at, waiting, waiting_by, upgrade, party "
      "FROM jobs WHERE name = ?");
  rows.bind(1, name);
  return rows.step() ? job_record{.state = static_cast<job_state>(rows.integer(0)),
                                  .order = std::string{rows.text(1)},
                                  .asked = std::string{rows.text(2)},
                                  .asked_by = std::string{rows.text(3)},
                                  .asked_at = instant{milliseconds{rows.integer(4)}},
                                  .waiting = std::string{rows.text(5)},
                                  .waiting_by = std::string{rows.text(6)},
                                  .upgrade = std::string{rows.text(7)},
                                  .party = std::string{rows.text(8)}}
                     : job_record{};
}

bool assistant_records::begin_order(std::string const& name,
                                    std::string const& asked,
                                    std::string const& by,
                                    instant now) {
  // One that was taken out of the files while it asked must not hold up its group for ever.
  constexpr auto kOthersAsk = std::chrono::hours{24};
  auto const lock = std::lock_guard{database_};
  auto all = transaction{db_};
  auto against = db_.prepare(
      "SELECT 1 FROM jobs WHERE (name = ?1 AND (state != 0 OR asked != '')) OR (name != ?1 AND "
      "grp != '' AND grp = (SELECT grp FROM jobs WHERE name = ?1) AND "
      "(state = 1 OR order_number != '' OR waiting != '' OR (asked != '' AND asked_at > ?2)))");
  against.bind(1, name).bind(2, (now - kOthersAsk).time_since_epoch().count());
  if (against.step()) {
    return false;
  }
  against.reset();
  db_.prepare(
         "UPDATE jobs SET asked = ?2, asked_by = ?3, asked_at = ?4 WHERE name = ?1 AND state = 0")
      .bind(1, name)
      .bind(2, asked)
      .bind(3, by)
      .bind(4, now.time_since_epoch().count())
      .run();
  auto const is_known = db_.changes() > 0;  // else it was stopped or taken away meanwhile
  all.commit();
  return is_known;
}

void assistant_records::end_asking(std::string const& name) {
  auto const lock = std::lock_guard{database_};
  write("UPDATE jobs SET asked = '', asked_by = '' WHERE name = ?", {name});
}

bool assistant_records::begin_waiting(std::string const& name, std::string const& by) {
  auto const lock = std::lock_guard{database_};
  write(
      "UPDATE jobs SET waiting = '?', waiting_by = ?2 WHERE name = ?1 AND waiting = '' AND NOT "
      "EXISTS "
      "(SELECT 1 FROM jobs AS other WHERE other.name != ?1 AND other.grp != '' AND "
      "other.grp = jobs.grp AND other.waiting != '')",
      {name, by});
  return db_.changes() > 0;
}

void assistant_records::set_place(std::string const& name, std::string const& number) {
  auto const lock = std::lock_guard{database_};
  write("UPDATE jobs SET waiting = ?2 WHERE name = ?1", {name, number});
}

void assistant_records::finish(std::string const& name, job_state now, std::string const& order) {
  auto const lock = std::lock_guard{database_};
  db_.prepare(
         "UPDATE jobs SET state = ?2, order_number = iif(?3 = '', order_number, ?3), "
         "asked = iif(?2 = 1, '', asked) WHERE name = ?1")
      .bind(1, name)
      .bind(2, std::int64_t{std::to_underlying(now)})
      .bind(3, order)
      .run();
}

void assistant_records::set_party(std::string const& name, job_record const& now) {
  auto const lock = std::lock_guard{database_};
  db_.prepare(
         "UPDATE jobs SET state = iif(?2 = 1, 1, state), order_number = ?3, party = ?4, asked = ?5 "
         "WHERE name = ?1")
      .bind(1, name)
      .bind(2, std::int64_t{std::to_underlying(now.state)})
      .bind(3, now.order)
      .bind(4, now.party)
      .bind(5, now.asked)
      .run();
}

bool assistant_records::set_upgrade(std::string const& name,
                                    job_record const& seen,
                                    std::string const& upgrade) {
  auto const lock = std::lock_guard{database_};
  write("UPDATE jobs SET upgrade = ? WHERE name = ? AND order_number = ? AND upgrade = ?",
        {upgrade, name, seen.order, seen.upgrade});
  return db_.changes() > 0;
}

bool assistant_records::is_served(std::string const& name, std::string const& group) const {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare(
      "SELECT 1 FROM jobs WHERE grp = ?2 AND ?2 != '' AND name != ?1 AND "
      "(state = 1 OR order_number != '')");
  rows.bind(1, name).bind(2, group);
  return rows.step();
}

bool assistant_records::stop(std::string const& name) {
  auto const lock = std::lock_guard{database_};
  write("INSERT OR IGNORE INTO jobs (name, grp) VALUES (?, '')", {name});
  write("UPDATE jobs SET state = 3 WHERE name = ? AND state = 0", {name});
  if (db_.changes() == 0) {
    write("UPDATE jobs SET upgrade = ?2 || upgrade WHERE name = ?1 AND upgrade LIKE '{%'",
          {name, kUpgradeEnded});
  }
  return db_.changes() > 0;
}

// What was asked for, and a place in a waitlist, are still to be looked after.
bool assistant_records::restart(std::string const& name) {
  auto const lock = std::lock_guard{database_};
  auto all = transaction{db_};
  write(
      "INSERT OR IGNORE INTO old_orders SELECT name, order_number FROM jobs "
      "WHERE name = ? AND state = 1 AND order_number != ''",
      {name});
  write("UPDATE jobs SET order_number = '', party = '' WHERE name = ? AND state = 1", {name});
  write("UPDATE jobs SET state = 0, upgrade = '' WHERE name = ? AND state != 0", {name});
  auto const has_ended = db_.changes() > 0;
  all.commit();
  return has_ended;
}

std::vector<std::string> assistant_records::old_orders(std::string const& name) const {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare("SELECT number FROM old_orders WHERE name = ?");
  rows.bind(1, name);
  auto out = std::vector<std::string>{};
  while (rows.step()) {
    out.emplace_back(rows.text(0));
  }
  return out;
}

bool assistant_records::forget(std::string const& name) {
  auto const lock = std::lock_guard{database_};
  auto all = transaction{db_};
  write("DELETE FROM jobs WHERE name = ? AND asked = '' AND waiting = ''", {name});
  write(
      "DELETE FROM old_orders WHERE name = ?1 AND NOT EXISTS (SELECT 1 FROM jobs WHERE name = ?1)",
      {name});
  auto left = db_.prepare("SELECT 1 FROM jobs WHERE name = ?");
  left.bind(1, name);
  auto const is_gone = !left.step();
  left.reset();
  all.commit();
  return is_gone;
}

void assistant_records::note(std::string const& about,
                             log_line::step what,
                             std::string_view text,
                             instant now) {
  auto const lock = std::lock_guard{database_};
  db_.prepare("INSERT INTO log (at, about, step, text) VALUES (?, ?, ?, ?)")
      .bind(1, now.time_since_epoch().count())
      .bind(2, about)
      .bind(3, std::int64_t{std::to_underlying(what)})
      .bind(4, text)
      .run();
  db_.prepare("DELETE FROM log WHERE id <= (SELECT max(id) FROM log) - ?")
      .bind(1, kLinesKept)
      .run();
}

std::vector<log_line> assistant_records::log(std::string const& about,
                                             std::int64_t after,
                                             std::size_t limit) const {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare(
      "SELECT id, at, about, step, text FROM log WHERE (?1 = '' OR about = ?1) AND id > ?2 "
      "ORDER BY id DESC LIMIT ?3");
  rows.bind(1, about).bind(2, after).bind(3, static_cast<std::int64_t>(limit));
  auto out = std::vector<log_line>{};
  while (rows.step()) {
    out.push_back({.id = rows.integer(0),
                   .at = instant{milliseconds{rows.integer(1)}},
                   .about = std::string{rows.text(2)},
                   .what = static_cast<log_line::step>(rows.integer(3)),
                   .text = std::string{rows.text(4)}});
  }
  std::ranges::reverse(out);
  return out;
}

std::string assistant_records::session(std::string const& account) const {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare("SELECT sealed FROM sessions WHERE account = ?");
  rows.bind(1, account);
  if (!rows.step()) {
    return {};
  }
  try {
    return seal_->open(rows.blob(0), place_of(account));
  } catch (corrupt_bytes const&) {
    return {};  // whoever owns it signs in once more
  }
}

void assistant_records::keep_session(std::string const& account, std::string_view cookies) {
  auto const sealed = seal_->seal(cookies, place_of(account));
  auto const lock = std::lock_guard{database_};
  db_.prepare("INSERT OR REPLACE INTO sessions (account, sealed) VALUES (?, ?)")
      .bind(1, account)
      .bind_blob(2, sealed)
      .run();
}

void assistant_records::answer(std::string const& account, std::string const& text) {
  auto const lock = std::lock_guard{database_};
  write("INSERT OR REPLACE INTO answers (account, text) VALUES (?, ?)", {account, text});
}

std::string assistant_records::take_answer(std::string const& account) {
  auto const lock = std::lock_guard{database_};
  auto rows = db_.prepare("DELETE FROM answers WHERE account = ? RETURNING text");
  rows.bind(1, account);
  return rows.step() ? std::string{rows.text(0)} : std::string{};
}

void assistant_records::ask_to_sign_in(std::string const& account) {
  auto const lock = std::lock_guard{database_};
  write("INSERT OR IGNORE INTO sign_ins (account) VALUES (?)", {account});
}

bool assistant_records::take_sign_in(std::string const& account) {
  auto const lock = std::lock_guard{database_};
  write("DELETE FROM sign_ins WHERE account = ?", {account});
  return db_.changes() > 0;
}

}  // namespace chepiao::upstream
