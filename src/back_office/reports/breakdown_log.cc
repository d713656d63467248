#include "back_office/reports/breakdown_log.h"

#include <algorithm>
#include <cstring>
#include <optional>

#include "platform/db/values.h"

namespace chepiao::reports {
namespace {

constexpr auto kBatchesPerDayMax = std::size_t{48};
// The newest batches are not merged, so that a reader which is nearly up to date keeps its sums.
constexpr auto kNewestBatchesKept = std::size_t{16};
constexpr auto kMergedBatchesMin = std::size_t{16};

// Entries are stored as they lie in memory. The file never leaves the machine: it has no backup.
void append_entries(std::vector<breakdown_entry>& to, std::span<std::byte const> bytes) {
  auto const count = bytes.size() / sizeof(breakdown_entry);
  if (count > 0) {
    to.resize(to.size() + count);
    std::memcpy(static_cast<void*>(&to[to.size() - count]), bytes.data(),
                count * sizeof(breakdown_entry));
  }
}

// Leaves one entry for each key.
void combine_entries(std::vector<breakdown_entry>& entries) {
  std::ranges::sort(entries, {}, &breakdown_entry::key);
  auto kept = std::size_t{0};
  for (auto const entry : entries) {
    if (kept > 0 && entries[kept - 1].key == entry.key) {
      add_values(entries[kept - 1].values, entry.values);
    } else {
      entries[kept++] = entry;
    }
  }
  entries.resize(kept);
}

}  // namespace

breakdown_writer::breakdown_writer(sql::connection& db)
    : db_{db},
      insert_{db.prepare("INSERT INTO breakdown_batches VALUES (?, ?, ?, ?, ?, ?)")},
      sizes_{db.prepare("SELECT id, coalesce(first_id, id), length(entries) FROM breakdown_batches "
                        "WHERE kind = ? AND currency = ? AND day = ? ORDER BY id DESC")} {}

void breakdown_writer::flush() {
  constexpr auto kNull = std::optional<std::int64_t>{};
  for (auto& [of, entries] : pending_) {
    combine_entries(entries);
    fill(insert_, kNull, kNull, of.kind, of.money, of.day.days, std::as_bytes(std::span{entries}))
        .run();
    merge_old_batches(of);
  }
  pending_.clear();
}

// A large batch is rewritten only when the newer ones have grown to half its size.
void breakdown_writer::merge_old_batches(breakdown_day const& of) {
  struct batch {
    std::int64_t id = 0;
    std::int64_t first_id = 0;
    std::int64_t bytes = 0;
  };
  auto newest_first = std::vector<batch>{};
  for (fill(sizes_, of.kind, of.money, of.day.days); sizes_.step();) {
    newest_first.push_back({sizes_.integer(0), sizes_.integer(1), sizes_.integer(2)});
  }
  sizes_.reset();
  if (newest_first.size() <= kBatchesPerDayMax) {
    return;
  }
  auto const old = std::span{newest_first}.subspan(kNewestBatchesKept);
  auto entries = std::vector<breakdown_entry>{};
  auto take = db_.prepare("DELETE FROM breakdown_batches WHERE id = ? RETURNING entries");
  auto taken = std::size_t{0};
  for (auto bytes = std::int64_t{0};
       taken < old.size() && (taken < kMergedBatchesMin || old[taken].bytes <= 2 * bytes);
       bytes += old[taken++].bytes) {
    for (fill(take, old[taken].id); take.step();) {
      append_entries(entries, take.blob(0));
    }
    take.reset();
  }
  combine_entries(entries);
  fill(insert_, old.front().id, old[taken - 1].first_id, of.kind, of.money, of.day.days,
       std::as_bytes(std::span{entries}))
      .run();
}

std::int64_t last_batch_id(sql::connection& db) {
  auto query = db.prepare("SELECT max(id) FROM breakdown_batches");
  return query.step() ? query.integer(0) : 0;
}

bool read_batches(sql::connection& db,
                  breakdown_range const& range,
                  std::int64_t after,
                  std::function<void(std::span<breakdown_entry const>)> const& visit) {
  // A first read goes by day, and a later one by id.
  auto query = db.prepare(std::string{"SELECT first_id, entries FROM breakdown_batches "} +
                          (after == 0 ? "INDEXED BY breakdown_batches_by_day" : "NOT INDEXED") +
                          " WHERE id > ? AND kind = ? AND currency = ? AND day BETWEEN ? AND ?");
  auto entries = std::vector<breakdown_entry>{};
  for (fill(query, after, range.kind, range.money, range.from.days, range.until.days);
       query.step();) {
    if (!query.is_null(0) && query.integer(0) <= after) {
      return false;
    }
    entries.clear();
    append_entries(entries, query.blob(1));
    visit(entries);
  }
  return true;
}

}  // namespace chepiao::reports
