#include "server/storage/reencrypt_stores.h"

#include <exception>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "identity/accounts/identity.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/bytes.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/mount.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

// The SQL function reencrypt(value, cell column, cell row): NULL if the value has the newest key.
void reencrypt_value(sqlite3_context* context, int /*count*/, sqlite3_value** arguments) {
  auto const& keys = *static_cast<cipher const*>(sqlite3_user_data(context));
  auto const blob = [&](int at) {
    auto const* data = static_cast<std::byte const*>(sqlite3_value_blob(arguments[at]));
    return std::span{data, static_cast<std::size_t>(sqlite3_value_bytes(arguments[at]))};
  };
  auto const row = static_cast<std::uint64_t>(sqlite3_value_int64(arguments[2]));
  try {
    if (auto const next = keys.renewed(blob(0), {chars_of(blob(1)), row})) {
      sqlite3_result_blob64(context, next->data(), next->size(), SQLITE_TRANSIENT);
    }
  } catch (corrupt_bytes const&) {
    // A damaged value stays as it is, and must not keep the server from starting.
    sqlite3_result_value(context, arguments[0]);
  } catch (std::exception const& e) {
    sqlite3_result_error(context, e.what(), -1);
  }
}

void reencrypt_column(sql::connection& db, encrypted_column const& c) {
  if (db.query_text(fmt::format("SELECT 1 FROM sqlite_schema WHERE name = '{}'", c.table))
          .empty()) {
    return;
  }
  auto const renewed = fmt::format("reencrypt({}, {}, {})", c.column, c.cell_column, c.cell_row);
  // Batches go upwards and nobody else writes until all are done, so the last value tells.
  auto const is_stale = db.query_text(
      fmt::format("SELECT {0} IS NOT NULL FROM {1} WHERE length({2}) > 0 ORDER BY {3} DESC LIMIT 1",
                  renewed, c.table, c.column, c.sqlite_order));
  if (is_stale != "1") {
    return;
  }
  spdlog::info("re-encrypting {}.{} with the newest key", c.table, c.column);
  auto batch_end = db.prepare(fmt::format(
      "SELECT max(k) FROM (SELECT {0} AS k FROM {1} WHERE {0} > ? ORDER BY k LIMIT 500)",
      c.sqlite_order, c.table));
  auto update = db.prepare(fmt::format(
      "UPDATE {0} SET {1} = coalesce({2}, {1}) WHERE {3} > ? AND {3} <= ? AND length({1}) > 0",
      c.table, c.column, renewed, c.sqlite_order));
  auto after = std::numeric_limits<std::int64_t>::min();
  while (batch_end.bind(1, after).step() && !batch_end.is_null(0)) {
    auto const last = batch_end.integer(0);
    batch_end.reset();
    update.bind(1, after).bind(2, last).run();
    after = last;
  }
}

// Nothing if the value has the newest key or is damaged. `row` has the value and then its cell.
std::optional<std::vector<std::byte>> renewed_value(cipher const& keys, sql::statement const& row) {
  try {
    return keys.renewed(row.blob(0), {row.text(1), value_at<std::uint64_t>(row, 2)});
  } catch (corrupt_bytes const&) {
    return std::nullopt;
  }
}

bool has_newest_key(cipher const& keys, sql::statement const& row) {
  try {
    return !keys.renewed(row.blob(0), {row.text(1), value_at<std::uint64_t>(row, 2)});
  } catch (corrupt_bytes const&) {
    return false;
  }
}

// As reencrypt_column. PostgreSQL cannot call our cipher, so the values come here and go back.
void reencrypt_on_postgres(sql::connection& db, cipher const& keys, encrypted_column const& c) {
  if (db.query_text(fmt::format("SELECT to_regclass('{}')::text", c.table)).empty()) {
    return;
  }
  auto const select = fmt::format("SELECT {0}, {1}, {2}, ctid::text FROM {3} WHERE length({0}) > 0",
                                  c.column, c.cell_column, c.cell_row, c.table);
  auto last_value = db.prepare(fmt::format("{} ORDER BY {} DESC LIMIT 1", select, c.order));
  if (!last_value.step() || has_newest_key(keys, last_value)) {
    return;
  }
  spdlog::info("re-encrypting {}.{} with the newest key", c.table, c.column);
  auto batch_end = db.prepare(fmt::format(
      "SELECT max(k) FROM (SELECT {0} AS k FROM {1} WHERE {0} > ? ORDER BY k LIMIT 100)", c.order,
      c.table));
  auto batch = db.prepare(fmt::format("{0} AND {1} > ? AND {1} <= ?", select, c.order));
  auto update =
      db.prepare(fmt::format("UPDATE {} SET {} = ? WHERE ctid = ?::tid", c.table, c.column));
  auto after = std::numeric_limits<std::int64_t>::min();
  while (batch_end.bind(1, after).step() && !batch_end.is_null(0)) {
    auto const last = batch_end.integer(0);
    batch_end.reset();
    auto work = transaction{db};  // a row keeps its ctid until it ends
    fill(batch, after, last);
    while (batch.step()) {
      if (auto const next = renewed_value(keys, batch)) {
        fill(update, *next, batch.text(3)).run();
      }
    }
    work.commit();
    after = last;
  }
}

void reencrypt_database(std::filesystem::path const& file,
                        cipher keys,
                        std::span<encrypted_column const> columns) {
  if (auto const store = postgres::find_store(file)) {
    auto db = postgres::connect_writer(*store);
    for (auto const& column : columns) {
      reencrypt_on_postgres(db, keys, column);
    }
    return;
  }
  if (!exists(file)) {
    return;
  }
  try {
    auto db = sql::connection{file};
    db.execute("PRAGMA secure_delete = ON");
    sqlite3_create_function(db.raw(), "reencrypt", 3, SQLITE_UTF8, &keys, reencrypt_value, nullptr,
                            nullptr);
    for (auto const& column : columns) {
      reencrypt_column(db, column);
    }
  } catch (sql::error const& e) {
    if (e.primary_code() != SQLITE_CORRUPT && e.primary_code() != SQLITE_NOTADB) {
      throw;
    }
    // Its owner decides whether the file is replaced or refused.
    spdlog::error("{} is damaged and was not re-encrypted", file.string());
  }
}

}  // namespace

void reencrypt_stores(std::filesystem::path const& folder, identity const& accounts, rng& random) {
  auto const rotations = accounts.keys().rotations_at_start();
  if (rotations.empty()) {
    return;
  }
  for (auto const& store : all_stores()) {
    if (store.key != nullptr) {
      auto const original = store.key(accounts.keys().at_start());
      reencrypt_database(folder / store.name, cipher{rotated_keys(original, rotations), random},
                         store.encrypted);
    }
  }
}

}  // namespace chepiao::app
