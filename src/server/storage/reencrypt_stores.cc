#include "server/storage/reencrypt_stores.h"

#include <exception>
#include <initializer_list>
#include <limits>
#include <optional>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>
#include <sqlite3.h>

#include "back_office/order_notes/staff_note_keys.h"
#include "identity/accounts/identity.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/bytes.h"
#include "platform/crypto/cipher.h"
#include "platform/crypto/rotated_keys.h"
#include "platform/db/mount.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"

namespace chepiao::app {
namespace {

// A column of encrypted values. The last three members are SQL expressions.
struct encrypted_column {
  std::string_view table;
  std::string_view column;
  std::string cell_column;  // with cell_row, the cell that its owner encrypts a value for
  std::string cell_row;
  std::string order = cell_row;  // an integer by which rows are taken in batches
};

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
                  renewed, c.table, c.column, c.order));
  if (is_stale != "1") {
    return;
  }
  spdlog::info("re-encrypting {}.{} with the newest key", c.table, c.column);
  auto batch_end = db.prepare(fmt::format(
      "SELECT max(k) FROM (SELECT {0} AS k FROM {1} WHERE {0} > ? ORDER BY k LIMIT 500)", c.order,
      c.table));
  auto update = db.prepare(fmt::format(
      "UPDATE {0} SET {1} = coalesce({2}, {1}) WHERE {3} > ? AND {3} <= ? AND length({1}) > 0",
      c.table, c.column, renewed, c.order));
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
                        std::initializer_list<encrypted_column> columns) {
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

// The six characters of an office number as a big-endian integer.
std::string office_as_integer(std::string_view column) {
  auto out = std::string{"0"};
  for (auto at = 1; at <= 6; ++at) {
    out = fmt::format("({} * 256 + unicode(substr({}, {}, 1)))", out, column, at);
  }
  return out;
}

}  // namespace

void reencrypt_stores(std::filesystem::path const& folder, identity const& accounts, rng& random) {
  auto const rotations = accounts.keys().rotations_at_start();
  if (rotations.empty()) {
    return;
  }
  auto const keys = [&](secret_key const& original) {
    return cipher{rotated_keys(original, rotations), random};
  };
  auto const agency_key = [&](std::string_view purpose) {
    return hmac_sha256(accounts.agency_key(), bytes_of(purpose));
  };
  reencrypt_database(
      folder / "outbox.db", keys(accounts.outbox_key()),
      {{"letters", "content", "'outbox'", "id"}, {"letters", "trace", "'outbox'", "id"}});
  reencrypt_database(folder / "back_office.db", cipher{staff_note_keys(accounts), random},
                     {{"order_notes", "text", "'order_notes.text'", "note_no"},
                      {"cash_shifts", "note", "'cash_shifts.note'", "id"},
                      {"report_schedules", "details", "'report_schedules.details'", "schedule_no"},
                      {"pending_erasures", "email", "'pending_erasures.email'", "account"}});
  auto const office = office_as_integer("number");
  auto const account_xor_office =
      fmt::format("(account | {0}) - (account & {0})", office_as_integer("office"));
  reencrypt_database(
      folder / "agency.db", keys(hmac_sha256(agency_key("offices"), bytes_of("cipher"))),
      {{"offices", "contact", "'offices.contact'", office},
       {"office_grants", "remark", "'office_grants.remark'", account_xor_office, "account"},
       {"members", "username", "'members.username'", "account"},
       {"terminals", "remark", "'terminals.remark'", "id"},
       {"terminals", "secret", "'terminals.secret'", "id"},
       {"terminals", "old_secret", "'terminals.secret'", "id"},
       {"api_configs", "secret", "'api_configs.secret'", "number"},
       {"api_configs", "old_secret", "'api_configs.secret'", "number"},
       {"api_configs", "callback", "'api_configs.callback'", "number"},
       {"api_configs", "old_callback", "'api_configs.callback'", "number"},
       {"api_config_callbacks", "url", "'api_config_callbacks.url'", "config"}});
  reencrypt_database(folder / "host.db", keys(agency_key("host.db")),
                     {{"pnrs", "sealed", "'pnrs.sealed'", "number"}});
  reencrypt_database(folder / "agency" / "bureau.db", keys(agency_key("papers")),
                     {{"papers", "sealed", "'papers.' || kind || '.' || lease || '.' || start",
                       "task", postgres::find_mount(folder) ? "task" : "rowid"},
                      {"schedules", "sealed", "'schedules.order'", "user", "id"},
                      {"announcements", "title", "'announcements.title'", "id"},
                      {"announcements", "text", "'announcements.text'", "id"}});
  reencrypt_database(
      folder / "agency" / "traces.db", keys(agency_key("papers")),
      {{"calls", "sealed", "'calls'", "number"}, {"screens", "sealed", "'screens'", "number"}});
}

}  // namespace chepiao::app
