#include "platform/db/store_size.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <string_view>
#include <system_error>
#include <vector>

#include "platform/db/mount.h"
#include "platform/db/open_database.h"
#include "platform/db/values.h"

namespace chepiao {
namespace {

struct btree_size {
  double pages = 0;
  bool is_estimate = false;
};

// The share of a B-tree that lies before a page. Its path in dbstat, such as "/01c/002/", has the
// index of the child at each level.
double share_before(std::string_view path, std::vector<double> const& children_by_level) {
  auto share = 0.0;
  auto width = 1.0;
  for (auto const children : children_by_level) {
    path.remove_prefix(path.find('/') + 1);
    auto index = 0;
    std::from_chars(path.data(), path.data() + path.size(), index, 16);
    width /= children;
    share += index * width;
  }
  return share;
}

// dbstat visits the pages depth first.
btree_size measure_btree(sql::connection& db, std::string_view name, std::int64_t pages_max) {
  auto rows = db.prepare("SELECT path, pagetype, ncell FROM dbstat WHERE name = ?");
  auto children_by_level = std::vector<double>{};
  auto pages = std::int64_t{0};
  for (fill(rows, name); rows.step(); ++pages) {
    auto const path = rows.text(0);
    if (rows.text(1) == "overflow") {
      continue;
    }
    children_by_level.resize(static_cast<std::size_t>(std::ranges::count(path, '/') - 1));
    auto const share = pages < pages_max ? 0.0 : share_before(path, children_by_level);
    if (share > 0) {
      return {.pages = static_cast<double>(pages) / share, .is_estimate = true};
    }
    children_by_level.push_back(static_cast<double>(rows.integer(2) + 1));
  }
  return {.pages = static_cast<double>(pages)};
}

store_size measure_file(std::filesystem::path const& file, std::int64_t pages_max) {
  auto db = open_reader(file);
  auto const pragma = [&](char const* statement) { return std::stod(db.query_text(statement)); };
  // All of it reads the commit at which this statement starts.
  auto btrees = db.prepare("SELECT name, tbl_name FROM sqlite_schema WHERE rootpage > 0");
  auto sizes = std::vector<std::pair<std::string, btree_size>>{};
  auto counted = 0.0;
  auto estimated = 0.0;
  auto used = 0.0;
  while (btrees.step()) {
    if (sizes.empty()) {
      used = pragma("PRAGMA page_count") - pragma("PRAGMA freelist_count");
    }
    auto const size = measure_btree(db, btrees.text(0), pages_max);
    (size.is_estimate ? estimated : counted) += size.pages;
    sizes.emplace_back(btrees.text(1), size);
  }
  auto const page_bytes = pragma("PRAGMA page_size");
  auto out = store_size{.total = database_file_bytes(file), .tables = {}};
  for (auto const& [table, size] : sizes) {
    auto const scale = size.is_estimate ? (used - counted) / estimated : 1.0;
    out.tables[table] += std::llround(size.pages * scale * page_bytes);
  }
  return out;
}

store_size measure_schema(postgres::mounted_store const& store) {
  auto db = postgres::connect(store.options.where, {});
  db.execute("SET lock_timeout = 1000");
  auto tables = db.prepare(
      "SELECT relname::text, coalesce(pg_total_relation_size(oid), 0) FROM pg_class "
      "WHERE relnamespace = to_regnamespace(?) AND relkind = 'r'");
  auto out = store_size{};
  for (fill(tables, store.schema); tables.step();) {
    out.tables.emplace(tables.text(0), tables.integer(1));
    out.total += tables.integer(1);
  }
  return out;
}

}  // namespace

std::int64_t database_file_bytes(std::filesystem::path const& file) {
  auto total = std::int64_t{0};
  for (auto const* const suffix : {"", "-wal"}) {
    auto absent = std::error_code{};
    auto const bytes = std::filesystem::file_size(file.string() + suffix, absent);
    total += absent ? 0 : static_cast<std::int64_t>(bytes);
  }
  return total;
}

store_size measure_store(std::filesystem::path const& file, std::int64_t pages_max) {
  auto const mounted = postgres::find_store(file);
  return mounted ? measure_schema(*mounted) : measure_file(file, pages_max);
}

}  // namespace chepiao
