#include "server/storage/file_table.h"

#include <algorithm>

#include <fmt/format.h>

#include "platform/crypto/hash.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/text/byte_view.h"
#include "server/storage/storage_error.h"

namespace chepiao::app {
namespace {

constexpr auto kFileChunkBytes = std::size_t{1} << 20U;

// Names are bytes, because the files of a feed keep theirs, in any encoding.
constexpr auto kFileTables = R"sql(
CREATE TABLE IF NOT EXISTS files (
  name    bytea PRIMARY KEY,
  digest  bytea NOT NULL CHECK (length(digest) = 32),
  size    bigint NOT NULL);
CREATE INDEX IF NOT EXISTS files_by_digest ON files (digest);
CREATE TABLE IF NOT EXISTS file_chunks (
  digest  bytea NOT NULL,
  start   bigint NOT NULL,
  content bytea NOT NULL,
  PRIMARY KEY (digest, start));
)sql";

std::vector<file_entry> file_entries_of(sql::statement& rows) {
  auto out = std::vector<file_entry>{};
  while (rows.step()) {
    auto& entry = out.emplace_back();
    entry.name = chars_of(rows.blob(0));
    std::ranges::copy(rows.blob(1).first(entry.digest.size()), entry.digest.begin());
    entry.size = static_cast<std::uint64_t>(rows.integer(2));
  }
  return out;
}

}  // namespace

void file_table::create_if_missing() {
  if (db_.query_text("SELECT to_regclass('file_chunks')::varchar").empty()) {
    auto creation = transaction{db_};
    db_.execute("LOCK TABLE fence IN SHARE UPDATE EXCLUSIVE MODE");  // one creator at a time
    db_.execute(kFileTables);
    creation.commit();
  }
}

std::vector<file_entry> file_table::list() {
  auto rows = db_.prepare("SELECT name, digest, size FROM files ORDER BY name");
  return file_entries_of(rows);
}

std::optional<file_entry> file_table::find(std::string_view name) {
  auto rows = db_.prepare("SELECT name, digest, size FROM files WHERE name = ?");
  auto found = file_entries_of(rows.bind_blob(1, bytes_of(name)));
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

std::vector<std::byte> file_table::read(file_entry const& entry) {
  auto out = std::vector<std::byte>{};
  auto chunk = db_.prepare("SELECT content FROM file_chunks WHERE digest = ? AND start = ?");
  while (out.size() < entry.size) {
    auto const reset = reset_after{chunk};
    if (!fill(chunk, entry.digest, out.size()).step() || chunk.blob(0).empty()) {
      break;
    }
    auto const content = chunk.blob(0);
    out.insert(out.end(), content.begin(), content.end());
  }
  if (sha256_of(out) != entry.digest) {
    throw storage_error{"store_damaged",
                        fmt::format("the database's copy of {} is damaged", entry.name),
                        "数据库中的文件已损坏"};
  }
  return out;
}

void file_table::put(std::string_view name, std::span<std::byte const> bytes) {
  auto const digest = sha256_of(bytes);
  auto const before = find(name);
  if (before && before->digest == digest) {
    return;
  }
  auto known = db_.prepare("SELECT 1 FROM files WHERE digest = ? LIMIT 1");
  if (!fill(known, digest).step()) {
    auto insert = db_.prepare("INSERT INTO file_chunks (digest, start, content) VALUES (?, ?, ?)");
    for (auto start = std::size_t{0}; start < bytes.size(); start += kFileChunkBytes) {
      auto const content = bytes.subspan(start, std::min(kFileChunkBytes, bytes.size() - start));
      fill(insert, digest, start, content).run();
    }
  }
  run_once(db_,
           "INSERT INTO files (name, digest, size) VALUES (?, ?, ?) "
           "ON CONFLICT (name) DO UPDATE SET digest = excluded.digest, size = excluded.size",
           bytes_of(name), digest, bytes.size());
  if (before) {
    release(before->digest);
  }
}

void file_table::remove(std::string_view name) {
  if (auto const before = find(name)) {
    run_once(db_, "DELETE FROM files WHERE name = ?", bytes_of(name));
    release(before->digest);
  }
}

void file_table::remove_folder(std::string_view name) {
  auto const first = fmt::format("{}/", name);
  auto const end = fmt::format("{}0", name);  // '0' follows '/'
  auto rows = db_.prepare("SELECT name, digest, size FROM files WHERE name >= ? AND name < ?");
  for (auto const& each : file_entries_of(fill(rows, bytes_of(first), bytes_of(end)))) {
    remove(each.name);
  }
}

void file_table::release(digest256 const& digest) {
  run_once(db_,
           "DELETE FROM file_chunks WHERE digest = ?1 "
           "AND NOT EXISTS (SELECT 1 FROM files WHERE digest = ?1)",
           digest);
}

}  // namespace chepiao::app
