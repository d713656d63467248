#include "identity/audit_log/logbook.h"

#include <algorithm>
#include <functional>
#include <limits>
#include <mutex>
#include <span>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "identity/audit_log/checkpoint.h"
#include "platform/base/bytes.h"
#include "platform/base/failure.h"
#include "platform/base/io.h"
#include "platform/crypto/hash.h"
#include "platform/crypto/key_ring.h"
#include "platform/db/mount.h"
#include "platform/db/open_database.h"
#include "platform/db/sql.h"
#include "platform/db/store_definition.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/hex.h"

namespace chepiao {
namespace {

constexpr auto kPageMax = std::size_t{200};
constexpr auto kRecentEntries = std::uint64_t{1000};
constexpr auto kDatabase = "logbook.db";
constexpr auto kEnd = "logbook.end";

constexpr auto kTables = R"sql(
CREATE TABLE entries (
  number   INTEGER PRIMARY KEY,
  at       INTEGER NOT NULL,
  who      INTEGER NOT NULL,
  peer     TEXT    NOT NULL,
  what     TEXT    NOT NULL,
  asked    TEXT    NOT NULL,
  status   INTEGER NOT NULL,
  outcome  TEXT    NOT NULL,
  seal     BLOB    NOT NULL
) STRICT;
)sql";

constexpr auto kActorIndex = "CREATE INDEX entries_of ON entries (who);";
constexpr auto kTimeIndex = "CREATE INDEX entries_by_time ON entries (at);";

// On PostgreSQL, in place of logbook.end.
constexpr auto kEndTable =
    "CREATE TABLE chain_end (one INTEGER PRIMARY KEY CHECK (one = 1), checkpoint TEXT NOT NULL);";
constexpr auto kSelectEnd = "SELECT checkpoint FROM chain_end";

void write_end_row(sql::connection& db, std::string const& content) {
  run_once(db, "INSERT OR REPLACE INTO chain_end VALUES (1, ?)", content);
}

constexpr auto kColumns = "number, at, who, peer, what, asked, status, outcome, seal";

std::vector<std::byte> file_of(digest256 const& key, book_end const& end) {
  auto out = byte_writer{};
  auto const line = checkpoint_of(key, end) + '\n';
  out.put_bytes(std::as_bytes(std::span{line}));
  return out.take();
}

// Empty: there is none.
std::string read_end(io& files, std::filesystem::path const& file) {
  auto const bytes = files.read(file, 4096);
  auto out = std::string{};
  for (auto const each : bytes.value_or(std::vector<std::byte>{})) {
    out += static_cast<char>(each);
  }
  return out;
}

logbook_entry entry_in(sql::statement const& row) {
  return {.number = static_cast<std::uint64_t>(row.integer(0)),
          .at = instant{milliseconds{row.integer(1)}},
          .who = static_cast<account_id>(row.integer(2)),
          .peer = std::string{row.text(3)},
          .what = std::string{row.text(4)},
          .asked = std::string{row.text(5)},
          .status = static_cast<int>(row.integer(6)),
          .outcome = std::string{row.text(7)}};
}

digest256 seal_in(sql::statement const& row) {
  auto out = digest256{};
  if (auto const stored = row.blob(8); stored.size() == out.size()) {
    std::ranges::copy(stored, out.begin());
  }
  return out;
}

// The row that stands for the deleted entries up to `last`, and keeps that one's seal. It has a tag
// of its own, because a checkpoint is public: anybody could cut the log at one.
logbook_entry expiry_marker(digest256 const& key, book_end const& last, instant at) {
  auto out = logbook_entry{.number = last.number,
                           .at = at,
                           .peer = {},
                           .what = kExpiredEntriesMarker,
                           .asked = {},
                           .outcome = {}};
  out.outcome = to_hex(seal_of(key, last.seal, out));
  return out;
}

// The part of the chain that was checked.
struct checked_chain {
  std::uint64_t expired = 0;  // the marker's number, if it begins with one
  book_end end;
  instant end_at{};
};

// Checks the entries after number `from`, up to the first that `is_wanted` declines. The stored
// seal of entry `from` can be trusted, because the keyed seal of the next entry covers it.
std::optional<std::string> flaw_after(
    sql::connection& db,
    digest256 const& key,
    std::uint64_t from,
    checked_chain& chain,
    std::function<bool(logbook_entry const&)> const& is_wanted = nullptr) {
  constexpr auto kBatchRows = std::uint64_t{1000};  // PostgreSQL sends a whole result at once
  auto rows = db.prepare(fmt::format(
      "SELECT {} FROM entries WHERE number >= ? ORDER BY number LIMIT {}", kColumns, kBatchRows));
  fill(rows, from > 0 ? static_cast<std::int64_t>(from) : std::numeric_limits<std::int64_t>::min());
  auto& end = chain.end;
  end.number = from > 0 ? from - 1 : 0;
  for (auto count = std::uint64_t{1}; rows.step(); ++count) {
    auto const entry = entry_in(rows);
    auto const stored = book_end{.number = entry.number, .seal = seal_in(rows)};
    if (count == 1 && entry == expiry_marker(key, stored, entry.at)) {
      chain.expired = entry.number;
    } else if (entry.number != end.number + 1) {
      return fmt::format("entry {} is missing", end.number + 1);
    } else if (entry.number != from && stored.seal != seal_of(key, end.seal, entry)) {
      return fmt::format("entry {} was changed", entry.number);
    } else if (is_wanted && !is_wanted(entry)) {
      break;
    }
    end = stored;
    chain.end_at = entry.at;
    if (count % kBatchRows == 0) {
      rows.reset();
      fill(rows, end.number + 1);
    }
  }
  return std::nullopt;
}

// Does the book, which is whole as far as it goes, hold what the checkpoint saw? It may be longer.
std::optional<std::string> flaw_since(std::string_view checkpoint,
                                      digest256 const& key,
                                      checked_chain const& chain,
                                      sql::connection& db) {
  auto const& end = chain.end;
  auto const then = read_checkpoint(checkpoint_key(key), checkpoint);
  if (!then) {
    return "the checkpoint belongs to another audit log";
  }
  if (then->number > end.number) {
    return fmt::format("entries {} to {} were taken away", end.number + 1, then->number);
  }
  if (then->number > 0 && then->number < chain.expired) {
    return fmt::format("the checkpoint of entry {} cannot be checked: entries 1 to {} have expired",
                       then->number, chain.expired);
  }
  auto sealed = db.prepare("SELECT seal FROM entries WHERE number = ?");
  return then->number == 0 || (fill(sealed, then->number).step() &&
                               std::ranges::equal(sealed.blob(0), then->seal))
             ? std::nullopt
             : std::optional{fmt::format("entries 1 to {} were rewritten", then->number)};
}

// Checks the chain and its stored end. The end is written after the entry, so it may lag behind.
std::optional<std::string> flaw_in(sql::connection& db,
                                   digest256 const& key,
                                   std::string const& stored_end,
                                   audit_scope scope,
                                   checked_chain& chain) {
  auto const signed_end = read_checkpoint(checkpoint_key(key), stored_end).value_or(book_end{});
  auto const from = scope == audit_scope::recent && signed_end.number > kRecentEntries
                        ? signed_end.number - kRecentEntries
                        : 0;
  if (auto flaw = flaw_after(db, key, from, chain)) {
    return flaw;
  }
  if (stored_end.empty()) {
    return chain.end.number <= 1 ? std::nullopt
                                 : std::optional<std::string>{"the end was taken away"};
  }
  return flaw_since(stored_end, key, chain, db);
}

void throw_if_damaged(std::optional<std::string> const& flaw) {
  if (flaw) {
    throw std::runtime_error{"the audit log is damaged: " + *flaw};
  }
}

}  // namespace

store_definition audit_log_store() {
  return {.name = kDatabase,
          .postgres_name = "audit_log",
          .loss = "the audit log",
          .is_in_first_release = true,
          .backup = backup_phase::by_module,
          .depends_on = {"identity.key"},
          .side_files = {kEnd},
          .migrations = {{1, kTables},
                         {2, kActorIndex, fmt::format("{}{}", kActorIndex, kEndTable)},
                         {3, kTimeIndex}},
          .upgrade =
              [](std::filesystem::path const& folder, key_ring const& keys) {
                [[maybe_unused]] auto const checked = logbook{folder, keys.logbook};
              },
          .additive_migrations = {{2, 3}},
          .plain_blobs = {"entries.seal"},
          .expiring = {"entries"},
          .exempt = {{"one row, on PostgreSQL", {"chain_end"}}}};
}

struct logbook::impl {
  impl(std::filesystem::path const& folder, digest256 const& k)
      : key{k},
        end_file{folder / kEnd},
        db{open_store(folder, audit_log_store())},
        insert{db.prepare(
            fmt::format("INSERT INTO entries ({}) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", kColumns))},
        select{db.prepare(fmt::format(
            "SELECT {} FROM entries WHERE number < ? ORDER BY number DESC LIMIT ?", kColumns))} {
    auto const stored_end = has_end_file() ? read_end(files, end_file) : db.query_text(kSelectEnd);
    auto chain = checked_chain{};
    throw_if_damaged(flaw_in(db, key, stored_end, audit_scope::recent, chain));
    end = chain.end;
    if (has_end_file()) {
      files.write_atomic(end_file, file_of(key, end));
    }
  }

  void store(logbook_entry const& e, digest256 const& seal) {
    fill(insert, e.number, e.at, e.who, e.peer, e.what, e.asked, e.status, e.outcome, seal).run();
  }

  bool has_end_file() const { return db.speaks() == sql::dialect::sqlite; }

  std::mutex mutex;
  digest256 const key;
  std::filesystem::path const end_file;
  system_io files;
  sql::connection db;
  sql::statement insert;
  sql::statement select;
  book_end end;
};

logbook::logbook(std::filesystem::path const& data_folder, digest256 const& key)
    : impl_{std::make_unique<impl>(data_folder, key)} {}

logbook::~logbook() = default;

void logbook::write(logbook_entry entry) {
  auto const lock = std::lock_guard{impl_->mutex};
  entry.number = impl_->end.number + 1;
  auto const seal = seal_of(impl_->key, impl_->end.seal, entry);
  auto const end = book_end{.number = entry.number, .seal = seal};
  auto with_end = std::optional<transaction>{};
  if (!impl_->has_end_file()) {
    with_end.emplace(impl_->db);
    write_end_row(impl_->db, checkpoint_of(impl_->key, end) + '\n');
  }
  impl_->store(entry, seal);
  if (with_end) {
    with_end->commit();
  }
  impl_->end = end;
  if (!impl_->has_end_file()) {
    return;
  }
  try {
    impl_->files.write_atomic(impl_->end_file, file_of(impl_->key, impl_->end));
  } catch (std::system_error const& e) {
    if (cause_of(e) != failure_cause::storage_full) {
      throw;
    }
    // The entry is durable in reserved space. The end may lag, and follows with a later entry.
    report_failure("writing the end of the audit log", e);
  }
}

expiry_result logbook::delete_expired(expiry_request const& request) {
  auto const lock = std::lock_guard{impl_->mutex};
  auto out = expiry_result{};
  auto chain = checked_chain{};
  throw_if_damaged(flaw_after(impl_->db, impl_->key, 0, chain, [&](logbook_entry const& entry) {
    auto const is_deleted = out.deleted < request.limit && entry.at < request.cutoff &&
                            entry.number < impl_->end.number;
    out.deleted += is_deleted ? 1 : 0;
    return is_deleted;
  }));
  if (out.deleted == 0) {
    return out;
  }
  auto const marker = expiry_marker(impl_->key, chain.end, chain.end_at);
  auto deletion = transaction{impl_->db};
  run_once(impl_->db, "DELETE FROM entries WHERE number <= ?", marker.number);
  impl_->store(marker, chain.end.seal);
  deletion.commit();
  out.next = request.after;
  return out;
}

std::string logbook::checkpoint() {
  auto const lock = std::lock_guard{impl_->mutex};
  return checkpoint_of(impl_->key, impl_->end);
}

void logbook::backup_to(std::filesystem::path const& folder) {
  auto const lock = std::lock_guard{impl_->mutex};
  copy_logbook(impl_->end_file.parent_path(), folder);
}

void copy_logbook(std::filesystem::path const& from, std::filesystem::path const& to) {
  using std::filesystem::perms;
  if (!store_exists(from / kDatabase)) {
    return;
  }
  auto source = open_reader(from / kDatabase);
  sql::backup(source, to / kDatabase);
  std::filesystem::permissions(to / kDatabase, perms::owner_read | perms::owner_write);
  auto files = system_io{};
  if (auto const end = files.read(from / kEnd, 4096)) {
    files.write_atomic(to / kEnd, *end);
  }
}

std::vector<logbook_entry> logbook::read(std::uint64_t before, std::size_t limit) {
  auto const lock = std::lock_guard{impl_->mutex};
  auto const reset = reset_after{impl_->select};
  impl_->select.bind(1, static_cast<std::int64_t>(before))
      .bind(2, static_cast<std::int64_t>(std::clamp(limit, std::size_t{1}, kPageMax)));
  auto out = std::vector<logbook_entry>{};
  while (impl_->select.step()) {
    out.push_back(entry_in(impl_->select));
  }
  return out;
}

std::string read_logbook_end(std::filesystem::path const& data_folder) {
  auto const file = data_folder / kDatabase;
  if (postgres::find_store(file)) {
    return store_exists(file) ? open_reader(file).query_text(kSelectEnd) : std::string{};
  }
  auto files = system_io{};
  return read_end(files, data_folder / kEnd);
}

void write_logbook_end(std::filesystem::path const& data_folder, std::string const& content) {
  if (postgres::find_store(data_folder / kDatabase)) {
    auto db = open_store(data_folder, audit_log_store());
    write_end_row(db, content);
  } else {
    system_io{}.write_atomic(data_folder / kEnd, std::as_bytes(std::span{content}));
  }
}

std::optional<std::string> flaw_of_logbook(std::filesystem::path const& data_folder,
                                           digest256 const& key,
                                           std::span<std::string const> kept,
                                           audit_scope scope) {
  auto const told = read_logbook_end(data_folder);
  if (!store_exists(data_folder / kDatabase)) {
    auto const had_entries = [&](std::string const& line) {
      auto const end = read_checkpoint(checkpoint_key(key), line);
      return end && end->number > 0;
    };
    return had_entries(told) || std::ranges::any_of(kept, had_entries)
               ? std::optional<std::string>{"all entries were taken away"}
               : std::nullopt;
  }
  try {
    auto db = open_reader(data_folder / kDatabase);
    auto chain = checked_chain{};
    auto flaw = flaw_in(db, key, told, kept.empty() ? scope : audit_scope::all, chain);
    for (auto const& each : kept) {
      flaw = flaw ? flaw : flaw_since(each, key, chain, db);
    }
    return flaw;
  } catch (sql::error const& e) {
    return std::string{"it cannot be read: "} + e.what();
  }
}

}  // namespace chepiao
