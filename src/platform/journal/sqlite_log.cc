#include "platform/journal/sqlite_log.h"

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/base/check.h"
#include "platform/db/read_only_files.h"
#include "platform/db/sql.h"
#include "platform/db/transaction.h"
#include "platform/journal/chain.h"
#include "platform/journal/file_system.h"
#include "platform/journal/mark_file.h"
#include "platform/journal/sqlite_statements.h"
#include "platform/journal/stored_row.h"

namespace chepiao::journal {
namespace {

constexpr auto kApplicationId = std::int64_t{0x6368706A};
constexpr auto kVersion = std::int64_t{1};
constexpr auto kPageBytes = std::int64_t{8192};
constexpr auto kWalPagesBusy = (std::int64_t{16} << 20) / kPageBytes;
constexpr auto kWalPagesIdle = (std::int64_t{256} << 10) / kPageBytes;

bool is_damage(sql::error const& e) {
  return e.primary_code() == SQLITE_CORRUPT || e.primary_code() == SQLITE_NOTADB;
}

// While a journal is opened, SQL that does not fit it means that its schema was damaged.
bool is_damage_at_open(sql::error const& e) {
  return is_damage(e) || e.primary_code() == SQLITE_ERROR;
}

std::int64_t stored(std::uint64_t value) {
  return static_cast<std::int64_t>(value);
}

// What the system said last about a file of the database; 0 when it never said no.
int last_errno_of(sqlite3_file* file) {
  auto code = 0;
  if (file != nullptr && file->pMethods != nullptr) {
    file->pMethods->xFileControl(file, SQLITE_FCNTL_LAST_ERRNO, &code);
  }
  return code;
}

int count_wal_pages(void* counter, sqlite3* /*db*/, char const* /*schema*/, int pages) {
  *static_cast<std::int64_t*>(counter) = pages;
  return SQLITE_OK;
}

}  // namespace

struct sqlite_log::impl {
  impl(std::filesystem::path const& folder, sqlite_log_options const& options)
      : book{options.book},
        is_read_only{sql::read_only_files::contains(folder / "journal.db")},
        db{open(folder / "journal.db", options.vfs)},
        mark{folder / "journal.mark", options.book, is_read_only} {}

  sql::connection open(std::filesystem::path const& path, std::string const& vfs) const;
  void prepare();
  void create_schema_if_new();
  void check_schema();
  bool has_table(char const* name);
  void upgrade();
  void read_end();
  void check_mark();
  void checkpoint(char const* mode);
  void insert(sql::statement&, row const&, std::span<std::byte const> payload);
  void put(sql::statement&, row const&, std::span<std::byte const> payload);
  void acknowledge(row const&);
  [[noreturn]] void insert_failed(sql::error const&);
  bool ends_where_it_ended();
  std::optional<row> read_row(char const* tail, std::uint64_t seq);
  // The next row of a query; nothing at its end. `expected` names the row when it cannot be read.
  std::optional<row> next_of(sql::statement& query, std::uint64_t expected);
  void demand_readable();
  std::uint64_t first_damaged_row();

  std::uint32_t book;
  bool is_read_only;
  sql::connection db;
  mark_file mark;
  position end;
  std::uint64_t last_durable_seq = 0;
  std::uint64_t first_seq = 1;  // of an empty table
  bool began = false;
  bool broken = false;
  std::int64_t wal_pages = 0;
  std::optional<sql::statement> append_row;  // none until a file of an earlier release is upgraded
};

sql::connection sqlite_log::impl::open(std::filesystem::path const& path,
                                       std::string const& vfs) const {
  if (!is_read_only) {
    demand_local(path.parent_path());
  }
  return sql::connection{path, sql::connection::mode::read_write_create, vfs};
}

void sqlite_log::impl::prepare() {
  try {
    // Whoever has the lock keeps it: there is nothing to wait for.
    db.execute("PRAGMA locking_mode=EXCLUSIVE; PRAGMA busy_timeout=0");
    db.execute("PRAGMA cell_size_check=ON; PRAGMA trusted_schema=OFF");
    if (is_read_only) {
      check_schema();
      return;
    }
    db.execute("PRAGMA page_size=" + std::to_string(kPageBytes));
    if (db.query_text("PRAGMA journal_mode=WAL") != "wal") {
      throw unusable_storage{"SQLite refuses WAL mode here"};
    }
    db.execute("PRAGMA synchronous=FULL; PRAGMA wal_autocheckpoint=0");
    sqlite3_db_config(db.raw(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    sqlite3_wal_hook(db.raw(), count_wal_pages, &wal_pages);
    create_schema_if_new();
    check_schema();
    checkpoint("TRUNCATE");
    if (!has_table("journal")) {
      append_row.emplace(db.prepare(insert_where(kFollowsOwnEpoch)));
    }
  } catch (sql::error const& e) {
    if (e.primary_code() == SQLITE_BUSY || e.primary_code() == SQLITE_LOCKED) {
      throw journal_in_use{"the journal is in use by another process"};
    }
    if (e.primary_code() == SQLITE_FULL) {
      throw storage_full{e.what()};
    }
    throw;
  }
}

void sqlite_log::impl::create_schema_if_new() {
  db.execute("BEGIN IMMEDIATE");
  if (db.query_text("SELECT count(*) FROM sqlite_schema") == "0" &&
      db.query_text("PRAGMA user_version") == "0") {
    db.execute(kRowsTable);
    db.execute(kView);
    db.execute("PRAGMA application_id=" + std::to_string(kApplicationId));
    db.execute("PRAGMA user_version=" + std::to_string(kVersion));
  }
  db.execute("COMMIT");
}

void sqlite_log::impl::check_schema() {
  if (db.query_text("PRAGMA application_id") != std::to_string(kApplicationId)) {
    throw corrupt_journal{0, "the file is not a chepiao journal"};
  }
  if (db.query_text("PRAGMA user_version") != std::to_string(kVersion)) {
    throw corrupt_journal{0, "its format is of another version"};
  }
}

bool sqlite_log::impl::has_table(char const* name) {
  auto query = db.prepare("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ?1");
  query.bind(1, std::string_view{name});
  return query.step();
}

// Before the first write and not at opening, so that verify and backup leave a file as it is.
void sqlite_log::impl::upgrade() {
  if (append_row) {
    return;
  }
  try {
    auto change = transaction{db};
    db.execute(kRowsTable);
    db.execute(kKeepOldRows);
    change.commit();
    append_row.emplace(db.prepare(insert_where(kFollowsOwnEpoch)));
  } catch (sql::error const& e) {
    insert_failed(e);
  }
}

// SQLite calls a disk that cannot be read a damaged database. It may be whole: ask the system.
void sqlite_log::impl::demand_readable() {
  for (auto const which : {SQLITE_FCNTL_FILE_POINTER, SQLITE_FCNTL_JOURNAL_POINTER}) {
    auto* file = static_cast<sqlite3_file*>(nullptr);
    sqlite3_file_control(db.raw(), "main", which, &file);
    if (auto const code = last_errno_of(file); code == EIO || code == ENXIO) {
      throw std::system_error{code, std::generic_category(), "read the journal"};
    }
  }
}

std::optional<row> sqlite_log::impl::next_of(sql::statement& query, std::uint64_t expected) {
  try {
    return query.step() ? std::optional{row_of(query)} : std::nullopt;
  } catch (sql::error const& e) {
    if (!is_damage(e)) {
      throw;
    }
    demand_readable();
    throw corrupt_journal{expected, e.what()};
  }
}

std::optional<row> sqlite_log::impl::read_row(char const* tail, std::uint64_t seq) {
  auto query = db.prepare(select_where(tail));
  query.bind(1, std::int64_t{book}).bind(2, stored(seq));
  return next_of(query, seq == 0 ? end.seq : seq);
}

// After something could not be read: where a walk from the beginning stops. 0: not even its first
// page, which holds no row, can be read.
std::uint64_t sqlite_log::impl::first_damaged_row() {
  auto links = chain{book};
  try {
    auto query = db.prepare(select_where("TRUE ORDER BY seq"));
    query.bind(1, std::int64_t{book});
    while (auto const r = next_of(query, links.end().seq + 1)) {
      if (links.end().seq == 0) {  // earlier rows may be in the archive
        links = chain{book, position_before(*r)};
      }
      links.accept(*r);
    }
  } catch (corrupt_journal const& e) {
    return e.seq();
  } catch (sql::error const&) {
    return 0;
  }
  return links.end().seq + 1;
}

void sqlite_log::impl::read_end() {
  auto const last = read_row("seq > ?2 ORDER BY seq DESC LIMIT 1", 0);
  if (!last) {
    return;
  }
  if (last->hash != hash_of(*last)) {
    throw corrupt_journal{last->seq, "its hash does not match its content"};
  }
  end = position_of(*last);
  last_durable_seq = last->durable_seq;
}

void sqlite_log::impl::check_mark() {
  auto const acknowledged = mark.read();
  if (!acknowledged) {
    return;
  }
  auto const there = read_row("seq = ?2", acknowledged->seq);
  if (!there || there->hash != acknowledged->hash) {
    throw corrupt_journal{
        std::min(acknowledged->seq, end.seq + 1),
        "row " + std::to_string(acknowledged->seq) + " was acknowledged but is missing or another"};
  }
}

void sqlite_log::impl::checkpoint(char const* mode) {
  db.prepare(std::string{"PRAGMA wal_checkpoint("} + mode + ")").run();
}

bool sqlite_log::impl::ends_where_it_ended() {
  if (sqlite3_get_autocommit(db.raw()) == 0) {
    return false;
  }
  auto const last = read_row("seq > ?2 ORDER BY seq DESC LIMIT 1", 0);
  return last ? last->seq == end.seq && last->hash == end.hash : end.seq == 0;
}

void sqlite_log::impl::insert_failed(sql::error const& e) {
  auto intact = false;
  try {
    intact = e.primary_code() == SQLITE_FULL && ends_where_it_ended();
  } catch (std::exception const&) {
    intact = false;
  }
  if (intact) {
    throw storage_full{e.what()};
  }
  broken = true;
  throw append_failed{e.what()};
}

void sqlite_log::impl::insert(sql::statement& statement,
                              row const& r,
                              std::span<std::byte const> payload) {
  put(statement, r, payload);
  acknowledge(r);
}

void sqlite_log::impl::put(sql::statement& statement,
                           row const& r,
                           std::span<std::byte const> payload) {
  try {
    statement.bind(1, std::int64_t{r.book})
        .bind(2, stored(r.seq))
        .bind(3, stored(r.epoch))
        .bind(4, std::int64_t{std::to_underlying(r.kind)})
        .bind(5, std::int64_t{r.records})
        .bind(6, std::int64_t{r.at.time_since_epoch().count()})
        .bind(7, stored(r.durable_seq))
        .bind_blob(8, r.prev)
        .bind_blob(9, r.hash)
        .bind_blob(10, payload);
    statement.run();
  } catch (sql::error const& e) {
    insert_failed(e);
  }
  if (db.changes() != 1) {
    broken = true;
    throw append_failed{"another writer appended to the journal"};
  }
}

void sqlite_log::impl::acknowledge(row const& r) {
  end = position_of(r);
  last_durable_seq = r.durable_seq;
  mark.write({.seq = r.seq, .hash = r.hash});
}

sqlite_log::sqlite_log(std::filesystem::path const& data_folder, sqlite_log_options options)
    : impl_{std::make_unique<impl>(data_folder, options)} {
  try {
    impl_->prepare();
    impl_->read_end();
    impl_->check_mark();
  } catch (sql::error const& e) {
    if (is_damage_at_open(e)) {
      impl_->demand_readable();
      throw corrupt_journal{impl_->first_damaged_row(), e.what()};
    }
    throw;
  }
}

sqlite_log::~sqlite_log() {
  if (impl_->broken || impl_->is_read_only) {
    return;
  }
  // Nothing is lost when this fails: the WAL stays and the next opening copies it.
  try {
    impl_->checkpoint("TRUNCATE");
  } catch (std::exception const&) {
    impl_->broken = true;
  }
}

position sqlite_log::end() const {
  return impl_->end;
}

position sqlite_log::begin_epoch(instant at, std::string const& writer) {
  CHECK(!impl_->broken);
  impl_->upgrade();
  auto const payload = std::as_bytes(std::span{writer});
  auto const r = next_epoch(impl_->book, impl_->end, impl_->last_durable_seq, at, payload);
  auto statement = impl_->db.prepare(insert_where(r.seq == 1 ? kIsFirst : kFollowsOlderEpoch));
  impl_->insert(statement, r, payload);
  impl_->began = true;
  return impl_->end;
}

position sqlite_log::append(instant at, std::uint32_t records, std::span<std::byte const> payload) {
  CHECK(impl_->began && records > 0 && at >= impl_->end.at);
  if (impl_->broken) {
    throw append_failed{"an earlier append failed"};
  }
  impl_->insert(*impl_->append_row, next_row(impl_->book, impl_->end, at, records, payload),
                payload);
  return impl_->end;
}

void sqlite_log::read_after(std::uint64_t seq, std::function<void(row const&)> const& visit) {
  auto links = chain{impl_->book};
  if (seq != 0) {
    auto const last = find(seq);
    if (!last) {
      throw corrupt_journal{seq, "there is no such row"};
    }
    links = chain{impl_->book, *last};
  }
  auto query = impl_->db.prepare(select_where("seq > ?2 ORDER BY seq"));
  query.bind(1, std::int64_t{impl_->book}).bind(2, stored(seq));
  while (auto const r = impl_->next_of(query, links.end().seq + 1)) {
    links.accept(*r);
    visit(*r);
  }
  if (links.end().hash != impl_->end.hash) {
    throw corrupt_journal{links.end().seq + 1, "the last rows are missing"};
  }
}

std::optional<position> sqlite_log::find(std::uint64_t seq) {
  auto const found = impl_->read_row("seq = ?2", seq);
  if (found && found->hash != hash_of(*found)) {
    throw corrupt_journal{seq, "its hash does not match its content"};
  }
  return found ? std::optional{position_of(*found)} : std::nullopt;
}

void sqlite_log::keep_house(lull gap) {
  if (impl_->broken) {
    throw append_failed{"an earlier append failed"};
  }
  if (impl_->wal_pages < (gap == lull::idle ? kWalPagesIdle : kWalPagesBusy)) {
    return;
  }
  try {
    impl_->checkpoint("PASSIVE");
  } catch (sql::error const& e) {
    if (e.primary_code() != SQLITE_FULL) {
      impl_->broken = true;
      throw append_failed{e.what()};
    }
  }
  // Also when there was no room: it is tried again when the WAL has grown by as much once more.
  impl_->wal_pages = 0;
}

std::vector<row> sqlite_log::some_after(std::uint64_t seq, std::size_t bytes) {
  auto query = impl_->db.prepare(select_where("seq > ?2 ORDER BY seq"));
  query.bind(1, std::int64_t{impl_->book}).bind(2, stored(seq));
  auto out = std::vector<row>{};
  auto size = std::size_t{0};
  while (size < bytes) {
    auto next = impl_->next_of(query, seq + out.size() + 1);
    if (!next) {
      break;
    }
    size += next->payload.size() + sizeof(row);
    out.push_back(*std::move(next));
  }
  return out;
}

void sqlite_log::adopt(std::span<row const> rows) {
  if (rows.empty()) {
    return;
  }
  auto& own = *impl_;
  own.upgrade();
  own.broken = true;  // until all of it is there
  auto links = chain{own.book, own.end};
  auto first = own.db.prepare(insert_where(kIsFirst));
  auto of_new_epoch = own.db.prepare(insert_where(kFollowsOlderEpoch));
  own.db.execute("BEGIN IMMEDIATE");
  for (auto const& each : rows) {
    links.accept(each);
    auto const begins = each.kind == row_kind::epoch_begin;
    auto& later = begins ? of_new_epoch : *own.append_row;
    own.put(each.seq == own.first_seq ? first : later, each, each.payload);
  }
  own.db.execute("COMMIT");
  own.acknowledge(rows.back());
  own.broken = false;
}

void sqlite_log::adopt_first(row const& first) {
  CHECK(impl_->end.seq == 0);
  impl_->end = position_before(first);
  impl_->first_seq = first.seq;
  adopt(std::span{&first, 1});
}

void sqlite_log::drop(std::uint64_t first, std::uint64_t last) {
  CHECK(last < impl_->end.seq);
  try {
    for (auto const* const table : {"journal", "journal_old_rows", "journal_rows"}) {  // by age
      if (impl_->has_table(table)) {
        impl_->db
            .prepare(fmt::format("DELETE FROM {} WHERE book = ?1 AND seq BETWEEN ?2 AND ?3", table))
            .bind(1, std::int64_t{impl_->book})
            .bind(2, stored(first))
            .bind(3, stored(last))
            .run();
      }
    }
  } catch (sql::error const& e) {
    // After a failed flush, later ones prove nothing.
    impl_->broken = impl_->broken || e.primary_code() != SQLITE_FULL;
    throw;
  }
  keep_house(lull::short_gap);
}

void sqlite_log::check_file() {
  auto verdict = std::string{};
  try {
    verdict = impl_->db.query_text("PRAGMA integrity_check(1)");
  } catch (sql::error const& e) {
    verdict = e.what();
  }
  if (verdict != "ok") {
    throw corrupt_journal{impl_->end.seq, "the database file is damaged: " + verdict};
  }
}

}  // namespace chepiao::journal
