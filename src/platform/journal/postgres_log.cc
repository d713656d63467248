#include "platform/journal/postgres_log.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <sqlite3.h>

#include "platform/base/check.h"
#include "platform/db/mount.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/journal/chain.h"
#include "platform/journal/durable_mark.h"
#include "platform/journal/durable_write.h"
#include "platform/journal/stored_row.h"

namespace chepiao::journal {
namespace {

constexpr auto kPostgresBook = std::uint32_t{1};
constexpr auto kReadAheadBytes = std::size_t{4} << 20U;

constexpr auto kPostgresTables = R"(
CREATE TABLE journal(
  book        bigint NOT NULL,
  seq         bigint NOT NULL CHECK(seq > 0),
  epoch       bigint NOT NULL CHECK(epoch > 0),
  kind        bigint NOT NULL,
  records     bigint NOT NULL,
  at          bigint NOT NULL,
  durable_seq bigint NOT NULL,
  prev        bytea NOT NULL CHECK(length(prev) = 32),
  hash        bytea NOT NULL CHECK(length(hash) = 32),
  payload     bytea NOT NULL,
  PRIMARY KEY(book, seq));
ALTER TABLE journal ALTER payload SET STORAGE EXTERNAL;
CREATE TABLE durable(seq bigint NOT NULL);
INSERT INTO durable VALUES (0);
)";

// Rows ?2 to ?3, cut off after the one that passes ?4 bytes.
constexpr auto kSelectRows = R"(
SELECT book, seq, epoch, kind, records, at, durable_seq, prev, hash, payload FROM (
  SELECT *, sum(length(payload)) OVER (ORDER BY seq) - length(payload) AS bytes_before
  FROM (SELECT * FROM journal WHERE book = ?1 AND seq BETWEEN ?2 AND ?3 ORDER BY seq LIMIT 2048) r
) sized WHERE bytes_before < ?4 ORDER BY seq)";

constexpr auto kSelectLast =
    "SELECT coalesce((SELECT seq FROM journal WHERE book = ?1 ORDER BY seq DESC LIMIT 1), 0)";
constexpr auto kSelectLastDurable = R"(
SELECT greatest((SELECT seq FROM durable),
                (SELECT durable_seq FROM journal WHERE book = ?1 ORDER BY seq DESC LIMIT 1)))";

// One round trip. Updating the fence makes a takeover wait for this append, or this append fail, so
// the journal cannot grow behind a new leader that has read it. The chain is checked as well.
std::string fenced_insert(std::string const& prefix) {
  return fmt::format(R"(
WITH fenced AS (UPDATE "{}".fence SET commits = commits + 1
                WHERE store = ?11 AND epoch = ?12 RETURNING 1)
INSERT INTO journal SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10 FROM fenced
WHERE ?2 = ?13 OR EXISTS (SELECT 1 FROM journal WHERE book = ?1 AND seq = ?2 - 1 AND hash = ?8))",
                     prefix);
}

}  // namespace

struct postgres_log::impl {
  // Statements must not outlive their connection.
  struct session {
    session(sql::connection opened, std::string const& prefix, char const* select_last)
        : db{std::move(opened)},
          insert{db.prepare(fenced_insert(prefix))},
          rows{db.prepare(kSelectRows)},
          last{db.prepare(select_last)} {}

    sql::connection db;
    sql::statement insert;
    sql::statement rows;
    sql::statement last;
  };

  impl(postgres::mounted_store given, visible_rows shown)
      : store{std::move(given)},
        writes{store.options.epoch.has_value()},
        shows_all{writes || shown == visible_rows::all} {}

  session& connected() {
    if (!open) {
      open = std::make_unique<session>(
          postgres::connect(store.options.where, {.schema = store.schema,
                                                  .is_read_only = !writes,
                                                  .doubt = store.options.doubt,
                                                  .timeout = milliseconds{writes ? 10'000 : 3000}}),
          store.options.where.prefix, shows_all ? kSelectLast : kSelectLastDurable);
    }
    return *open;
  }

  template <typename Read>
  auto reading(Read const& read) {
    try {
      return read(connected());
    } catch (sql::error const&) {
      open.reset();
      throw;
    }
  }

  bool has_tables() {
    exists = exists || reading([](session& s) {
               return !s.db.query_text("SELECT to_regclass('durable')::varchar").empty();
             });
    return exists;
  }

  void create_tables() {
    auto db = postgres::connect_writer(store);
    auto creation = transaction{db};
    db.execute(fmt::format(R"(CREATE SCHEMA IF NOT EXISTS "{}")", store.schema));
    db.execute(kPostgresTables);
    creation.commit();
    exists = true;
  }

  std::vector<row> rows_between(std::uint64_t first, std::uint64_t last, std::size_t bytes) {
    return reading([&](session& s) {
      auto const reset = reset_after{s.rows};
      auto out = std::vector<row>{};
      fill(s.rows, kPostgresBook, first, last, std::clamp(bytes, std::size_t{1}, kReadAheadBytes));
      while (s.rows.step()) {
        out.push_back(row_of(s.rows));
      }
      return out;
    });
  }

  std::optional<row> checked_row(std::uint64_t seq) {
    auto found = rows_between(seq, seq, 1);
    if (found.empty()) {
      return std::nullopt;
    }
    if (found.front().hash != hash_of(found.front())) {
      throw corrupt_journal{seq, "its hash does not match its content"};
    }
    return std::move(found.front());
  }

  void read_end() {
    if (!has_tables()) {
      return;
    }
    auto const seq = reading([](session& s) {
      auto const reset = reset_after{s.last};
      fill(s.last, kPostgresBook).step();
      return static_cast<std::uint64_t>(s.last.integer(0));
    });
    if (seq > end.seq) {
      auto const last = checked_row(seq);
      if (!last) {
        throw corrupt_journal{seq, "the last rows are missing"};
      }
      end = position_of(*last);
      last_durable_seq = last->durable_seq;
    }
  }

  void insert(row const& r, std::span<std::byte const> payload) {
    auto& s = connected();
    auto const reset = reset_after{s.insert};
    fill(s.insert, r.book, r.seq, r.epoch, r.kind, r.records, r.at, r.durable_seq,
         std::span<std::byte const>{r.prev}, std::span<std::byte const>{r.hash}, payload,
         store.name, store.options.epoch.value_or(0), first_seq)
        .step();
    if (s.db.changes() != 1) {
      throw append_failed{"another node leads now"};
    }
  }

  // Runs `write`, which stores rows up to `last`. Only SQLITE_BUSY leaves the outcome certain.
  template <typename Write>
  void commit(row const& last, Write const& write) {
    CHECK(writes);
    if (std::exchange(broken, true)) {
      throw append_failed{"an earlier append failed"};
    }
    try {
      write();
    } catch (sql::error const& e) {
      if (e.primary_code() == SQLITE_BUSY) {
        broken = false;
        throw storage_locked{e.what()};
      }
      throw append_failed{e.what()};
    }
    broken = false;
    end = position_of(last);
    last_durable_seq = last.durable_seq;
    mark->advance_to(last.seq);
  }

  postgres::mounted_store const store;
  bool const writes;
  bool const shows_all;
  std::unique_ptr<session> open;
  std::unique_ptr<durable_mark> mark;  // if it writes
  position end;
  std::uint64_t last_durable_seq = 0;
  std::uint64_t first_seq = 1;  // of an empty table
  bool exists = false;
  bool began = false;
  bool broken = false;
};

postgres_log::postgres_log(postgres::mounted_store const& store, visible_rows shown)
    : impl_{std::make_unique<impl>(store, shown)} {
  if (impl_->writes) {
    if (!impl_->has_tables()) {
      impl_->create_tables();
    }
    impl_->mark = std::make_unique<durable_mark>(store);
  }
  impl_->read_end();
}

postgres_log::~postgres_log() = default;

position postgres_log::end() const {
  return impl_->end;
}

position postgres_log::begin_epoch(instant at, std::string const& writer) {
  auto const payload = std::as_bytes(std::span{writer});
  auto const r = next_epoch(kPostgresBook, impl_->end, impl_->last_durable_seq, at, payload);
  impl_->commit(r, [&] { impl_->insert(r, payload); });
  impl_->began = true;
  return impl_->end;
}

position postgres_log::append(instant at,
                              std::uint32_t records,
                              std::span<std::byte const> payload) {
  CHECK(impl_->began && records > 0 && at >= impl_->end.at);
  auto const r = next_row(kPostgresBook, impl_->end, at, records, payload);
  impl_->commit(r, [&] { impl_->insert(r, payload); });
  return impl_->end;
}

void postgres_log::read_after(std::uint64_t seq, std::function<void(row const&)> const& visit) {
  auto links = chain{kPostgresBook};
  if (seq != 0) {
    auto const last = find(seq);
    if (!last) {
      throw corrupt_journal{seq, "there is no such row"};
    }
    links = chain{kPostgresBook, *last};
  }
  while (links.end().seq < impl_->end.seq) {
    auto const rows = impl_->rows_between(links.end().seq + 1, impl_->end.seq, kReadAheadBytes);
    if (rows.empty()) {
      throw corrupt_journal{links.end().seq + 1, "the last rows are missing"};
    }
    for (auto const& each : rows) {
      links.accept(each);
      visit(each);
    }
  }
}

std::vector<row> postgres_log::some_after(std::uint64_t seq, std::size_t bytes) {
  if (!impl_->writes) {
    impl_->read_end();
  }
  return seq < impl_->end.seq ? impl_->rows_between(seq + 1, impl_->end.seq, bytes)
                              : std::vector<row>{};
}

std::optional<position> postgres_log::find(std::uint64_t seq) {
  auto const found = impl_->has_tables() ? impl_->checked_row(seq) : std::nullopt;
  return found ? std::optional{position_of(*found)} : std::nullopt;
}

void postgres_log::adopt(std::span<row const> rows) {
  if (rows.empty()) {
    return;
  }
  impl_->commit(rows.back(), [&] {
    auto links = chain{kPostgresBook, impl_->end};
    auto all = transaction{impl_->connected().db};
    for (auto const& each : rows) {
      links.accept(each);
      impl_->insert(each, each.payload);
    }
    all.commit();
  });
}

void postgres_log::adopt_first(row const& first) {
  CHECK(impl_->end.seq == 0);
  impl_->end = position_before(first);
  impl_->first_seq = first.seq;
  adopt(std::span{&first, 1});
}

// No fence is needed: the rows are in the archive, whoever leads.
void postgres_log::drop(std::uint64_t first, std::uint64_t last) {
  CHECK(impl_->writes && last < impl_->end.seq);
  impl_->reading([&](impl::session& s) {
    run_once(s.db, "DELETE FROM journal WHERE book = ?1 AND seq BETWEEN ?2 AND ?3", kPostgresBook,
             first, last);
  });
}

}  // namespace chepiao::journal
