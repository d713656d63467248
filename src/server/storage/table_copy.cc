#include "server/storage/table_copy.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <ranges>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

enum class column_type : std::uint8_t { integer, text, blob };

struct copied_column {
  std::string name;
  column_type type{};
  bool is_generated_key = false;
};

struct copied_table {
  std::string name;
  std::vector<copied_column> columns;
};

// The row count and the sum of the rows' SHA-256, which does not depend on their order.
struct table_digest {
  std::uint64_t rows = 0;
  digest256 sum{};

  void add(sql::statement const& row, copied_table const& table) {
    auto hash = sha256{};
    for (auto at = 0; auto const& column : table.columns) {
      if (row.is_null(at)) {
        hash.update("null");
      } else if (column.type == column_type::integer) {
        hash.update(fmt::format("{};", row.integer(at)));
      } else {
        auto const bytes = column.type == column_type::text ? bytes_of(row.text(at)) : row.blob(at);
        hash.update(fmt::format("{}:", bytes.size())).update(bytes);
      }
      ++at;
    }
    auto const added = hash.finish();
    auto carry = 0U;
    for (auto i = std::size_t{0}; i < sum.size(); ++i, carry >>= 8U) {
      carry += std::to_integer<unsigned>(sum[i]) + std::to_integer<unsigned>(added[i]);
      sum[i] = static_cast<std::byte>(carry & 0xFFU);
    }
    ++rows;
  }

  friend bool operator==(table_digest const&, table_digest const&) = default;
};

// One back end of a store.
struct table_side {
  sql::connection& db;
  std::string schema;

  std::string name_of(copied_table const& table) const {
    return fmt::format(R"("{}"."{}")", schema, table.name);
  }
};

[[noreturn]] void refuse_layout(store_pair const& store, std::string_view what) {
  throw storage_error{"schema_mismatch",
                      fmt::format("the schema {} is not what this release expects: {}. Use the "
                                  "release that last led the cluster",
                                  store.schema, what),
                      "数据库结构与此版本不符，请使用集群主节点所用的版本"};
}

std::set<std::string> first_column(sql::statement& rows) {
  auto out = std::set<std::string>{};
  while (rows.step()) {
    out.emplace(rows.text(0));
  }
  return out;
}

std::map<std::string, copied_table> database_tables(store_pair const& store) {
  auto rows = store.database.prepare(
      "SELECT table_name::varchar, column_name::varchar, data_type::varchar, is_identity = 'YES' "
      "FROM information_schema.columns WHERE table_schema::varchar = ? ORDER BY ordinal_position");
  fill(rows, store.schema);
  auto out = std::map<std::string, copied_table>{};
  while (rows.step()) {
    auto const name = std::string{rows.text(0)};
    if (name == "schema_version" ||
        std::ranges::find(store.database_only, name) != store.database_only.end()) {
      continue;
    }
    auto const type = rows.text(2);
    if (type != "bigint" && type != "text" && type != "bytea") {
      refuse_layout(store, fmt::format("{}.{} has the type {}", name, rows.text(1), type));
    }
    out[name].name = name;
    out[name].columns.push_back({.name = std::string{rows.text(1)},
                                 .type = type == "bigint" ? column_type::integer
                                         : type == "text" ? column_type::text
                                                          : column_type::blob,
                                 .is_generated_key = rows.integer(3) != 0});
  }
  return out;
}

void require_same_layout(store_pair const& store,
                         std::map<std::string, copied_table> const& tables) {
  auto const version = store.database.query_text(
      fmt::format(R"(SELECT version::varchar FROM "{}".schema_version)", store.schema));
  if (auto const own = store.file.query_text("PRAGMA user_version");
      version != own && !store.is_database_older) {
    refuse_layout(store, fmt::format("its version is {}, not {}", version, own));
  }
  auto in_database = std::set<std::string>{};
  for (auto const& [name, table] : tables) {
    for (auto const& column : table.columns) {
      in_database.insert(fmt::format("{}.{}", name, column.name));
    }
  }
  auto columns = store.file.prepare(
      "SELECT t.name || '.' || c.name FROM sqlite_schema t, pragma_table_info(t.name) c "
      "WHERE t.type = 'table' AND substr(t.name, 1, 7) <> 'sqlite_'");
  auto different = std::vector<std::string>{};
  auto const in_file = first_column(columns);
  std::ranges::set_difference(in_database, in_file, std::back_inserter(different));
  if (!store.is_database_older) {
    std::ranges::set_difference(in_file, in_database, std::back_inserter(different));
  }
  if (!different.empty()) {
    refuse_layout(store, fmt::format("only one side has {}", fmt::join(different, ", ")));
  }
}

// Each table comes after those that it refers to.
std::vector<copied_table> tables_in_order(store_pair const& store) {
  auto left = database_tables(store);
  require_same_layout(store, left);
  auto out = std::vector<copied_table>{};
  auto visit = [&](auto const& self, std::string const& name) -> void {
    auto table = left.extract(name);
    if (table.empty()) {
      return;
    }
    auto parents = store.file.prepare(R"(SELECT "table" FROM pragma_foreign_key_list(?))");
    for (auto const& parent : first_column(fill(parents, name))) {
      self(self, parent);
    }
    out.push_back(std::move(table.mapped()));
  };
  while (!left.empty()) {
    visit(visit, std::string{left.begin()->first});
  }
  return out;
}

std::string column_list(copied_table const& table) {
  return fmt::format(
      R"("{}")", fmt::join(std::views::transform(table.columns, &copied_column::name), R"(", ")"));
}

// PostgreSQL returns a whole result at once, so a cursor bounds the memory.
void for_each_row(table_side const& side,
                  copied_table const& table,
                  std::function<void(sql::statement const&)> const& visit) {
  auto const select = fmt::format("SELECT {} FROM {}", column_list(table), side.name_of(table));
  if (side.db.speaks() == sql::dialect::sqlite) {
    for (auto rows = side.db.prepare(select); rows.step();) {
      visit(rows);
    }
    return;
  }
  // A name of its own, because a prepared FETCH keeps the columns of the cursor that it first saw.
  auto const cursor = fmt::format(R"("{}.{}")", side.schema, table.name);
  side.db.execute(fmt::format("DECLARE {} NO SCROLL CURSOR FOR {}", cursor, select));
  auto batch = side.db.prepare(fmt::format("FETCH 500 FROM {}", cursor));
  for (auto has_more = true; has_more; batch.reset()) {
    has_more = false;
    while (batch.step()) {
      visit(batch);
      has_more = true;
    }
  }
  side.db.execute(fmt::format("CLOSE {}", cursor));
}

// Inserts many rows per statement, because each statement is a round trip.
class row_inserter {
 public:
  row_inserter(table_side const& side, copied_table const& table)
      : table_{table}, one_{prepare(side, 1)}, many_{prepare(side, kBatchRows)} {}

  void add(sql::statement const& row) {
    for (auto at = 0; auto const& column : table_.columns) {
      auto& value = values_.emplace_back();
      value.is_null = row.is_null(at);
      if (column.type == column_type::integer) {
        value.number = value.is_null ? 0 : row.integer(at);
      } else if (!value.is_null) {
        value.bytes = column.type == column_type::text ? row.text(at) : chars_of(row.blob(at));
        bytes_ += value.bytes.size();
      }
      ++at;
    }
    if (is_full() || bytes_ > kBatchBytes) {
      flush();
    }
  }

  void flush() {
    auto& insert = is_full() ? many_ : one_;
    auto const width = is_full() ? values_.size() : table_.columns.size();
    for (auto i = std::size_t{0}; i < values_.size(); ++i) {
      bind(insert, static_cast<int>(i % width) + 1, i);
      if ((i + 1) % width == 0) {
        insert.run();
      }
    }
    values_.clear();
    bytes_ = 0;
  }

 private:
  static constexpr auto kBatchRows = std::size_t{64};
  static constexpr auto kBatchBytes = std::size_t{4} << 20U;

  struct buffered_value {
    bool is_null = false;
    std::int64_t number = 0;
    std::string bytes;
  };

  sql::statement prepare(table_side const& side, std::size_t rows) const {
    auto const row =
        fmt::format("({})", fmt::join(std::vector<char>(table_.columns.size(), '?'), ", "));
    return side.db.prepare(fmt::format("INSERT INTO {} ({}) VALUES {}", side.name_of(table_),
                                       column_list(table_),
                                       fmt::join(std::vector<std::string>(rows, row), ", ")));
  }

  bool is_full() const { return values_.size() == kBatchRows * table_.columns.size(); }

  void bind(sql::statement& insert, int position, std::size_t index) const {
    auto const& value = values_[index];
    auto const type = table_.columns[index % table_.columns.size()].type;
    if (value.is_null) {
      insert.bind_null(position);
    } else if (type == column_type::integer) {
      insert.bind(position, value.number);
    } else if (type == column_type::text) {
      insert.bind_in_place(position, value.bytes);
    } else {
      insert.bind_blob(position, bytes_of(value.bytes));
    }
  }

  copied_table const& table_;
  sql::statement one_;
  sql::statement many_;
  std::vector<buffered_value> values_;
  std::size_t bytes_ = 0;
};

std::uint64_t copy_table(table_side const& from, table_side const& to, copied_table const& table) {
  auto inserter = row_inserter{to, table};
  auto source = table_digest{};
  for_each_row(from, table, [&](sql::statement const& row) {
    source.add(row, table);
    inserter.add(row);
  });
  inserter.flush();
  auto target = table_digest{};
  for_each_row(to, table, [&](sql::statement const& row) { target.add(row, table); });
  if (target != source) {
    throw storage_error{"copy_mismatch",
                        fmt::format("the copy of {} differs from its source: {} rows of {}",
                                    to.name_of(table), target.rows, source.rows),
                        "副本与源数据不一致"};
  }
  return source.rows;
}

// Migrations insert rows of their own, so the target is emptied first.
copied_tables copy_all_tables(table_side const& from,
                              table_side const& to,
                              std::vector<copied_table> const& tables) {
  for (auto const& table : std::views::reverse(tables)) {
    to.db.execute(fmt::format("DELETE FROM {}", to.name_of(table)));
  }
  auto out = copied_tables{.tables = tables.size()};
  for (auto const& table : tables) {
    try {
      out.rows += copy_table(from, to, table);
    } catch (sql::error const& e) {
      throw sql::error{e.code(), fmt::format("copying {}: {}", from.name_of(table), e.what())};
    }
  }
  return out;
}

bool has_autoincrement(sql::connection& file, copied_table const& table) {
  auto query =
      file.prepare("SELECT 1 FROM sqlite_schema WHERE name = ? AND instr(sql, 'AUTOINCREMENT')");
  return fill(query, table.name).step();
}

std::string sequence_of(store_pair const& store,
                        copied_table const& table,
                        copied_column const& key) {
  return fmt::format(R"(pg_get_serial_sequence('"{}"."{}"', '{}'))", store.schema, table.name,
                     key.name);
}

void set_database_counter(store_pair const& store,
                          copied_table const& table,
                          copied_column const& key) {
  auto const counter =
      has_autoincrement(store.file, table)
          ? fmt::format("coalesce((SELECT seq FROM sqlite_sequence WHERE name = '{}'), 0)",
                        table.name)
          : "0";
  auto last = store.file.prepare(fmt::format(R"(SELECT max(coalesce(max("{}"), 0), {}) FROM "{}")",
                                             key.name, counter, table.name));
  if (last.step() && last.integer(0) > 0) {
    store.database.query_text(fmt::format("SELECT setval({}, {})::varchar",
                                          sequence_of(store, table, key), last.integer(0)));
  }
}

// Without AUTOINCREMENT, SQLite keeps no counter.
void set_file_counter(store_pair const& store,
                      copied_table const& table,
                      copied_column const& key) {
  if (!has_autoincrement(store.file, table)) {
    return;
  }
  auto last = store.database.prepare(fmt::format("SELECT coalesce(pg_sequence_last_value({}), 0)",
                                                 sequence_of(store, table, key)));
  last.step();
  run_once(store.file, "DELETE FROM sqlite_sequence WHERE name = ?", table.name);
  run_once(store.file,
           fmt::format(
               R"(INSERT INTO sqlite_sequence SELECT ?, max(coalesce(max("{}"), 0), ?) FROM "{}")",
               key.name, table.name),
           table.name, last.integer(0));
}

using counter_setter = void(store_pair const&, copied_table const&, copied_column const&);

copied_tables copy_store(store_pair const& store,
                         table_side const& from,
                         table_side const& to,
                         counter_setter& set_counter) {
  auto const tables = tables_in_order(store);
  auto all = transaction{to.db};
  if (to.db.speaks() == sql::dialect::postgres) {  // no node waits for this transaction
    to.db.execute("SET LOCAL idle_in_transaction_session_timeout = '1h'");
  }
  auto const out = copy_all_tables(from, to, tables);
  for (auto const& table : tables) {
    for (auto const& column : table.columns) {
      if (column.is_generated_key) {
        set_counter(store, table, column);
      }
    }
  }
  all.commit();
  return out;
}

}  // namespace

copied_tables copy_tables_to_database(store_pair const& store) {
  return copy_store(store, {store.file, "main"}, {store.database, store.schema},
                    set_database_counter);
}

copied_tables copy_tables_to_file(store_pair const& store) {
  return copy_store(store, {store.database, store.schema}, {store.file, "main"}, set_file_counter);
}

}  // namespace chepiao::app
