#include "platform/journal/archived_log.h"

#include <algorithm>
#include <utility>

#include "platform/journal/chain.h"

namespace chepiao::journal {
namespace {

constexpr auto kReadBatchBytes = std::size_t{1} << 20U;

void keep_about(std::size_t bytes, std::vector<row>& rows) {
  auto size = std::size_t{0};
  auto const last = std::ranges::find_if(rows, [&](row const& each) {
    size += each.payload.size() + sizeof(row);
    return size >= bytes;
  });
  if (last != rows.end()) {
    rows.erase(last + 1, rows.end());
  }
}

}  // namespace

archived_log::archived_log(std::unique_ptr<table_log> table, std::filesystem::path archive)
    : archive_{std::move(archive)}, table_{std::move(table)} {}

position archived_log::end() const {
  auto const lock = std::lock_guard{table_mutex_};
  return table_->end();
}

position archived_log::begin_epoch(instant at, std::string const& writer) {
  auto const lock = std::lock_guard{table_mutex_};
  return table_->begin_epoch(at, writer);
}

position archived_log::append(instant at,
                              std::uint32_t records,
                              std::span<std::byte const> payload) {
  auto const lock = std::lock_guard{table_mutex_};
  return table_->append(at, records, payload);
}

void archived_log::keep_house(lull gap) {
  auto const lock = std::lock_guard{table_mutex_};
  table_->keep_house(gap);
}

void archived_log::read_after(std::uint64_t seq, std::function<void(row const&)> const& visit) {
  auto const last = end();
  auto const before = seq == 0 ? std::optional{position{}} : find(seq);
  if (!before) {
    throw corrupt_journal{seq, "there is no such row"};
  }
  auto links = chain{row{}.book, *before};
  for (auto bytes = kReadBatchBytes; links.end().seq < last.seq;) {
    auto rows = std::vector<row>{};
    try {
      rows = some_after(links.end().seq, bytes);
    } catch (corrupt_journal const&) {
      if (std::exchange(bytes, 1) == 1) {
        throw;
      }
      continue;  // row by row, so that those before the damage are visited
    }
    if (rows.empty()) {
      throw corrupt_journal{links.end().seq + 1, "the last rows are missing"};
    }
    for (auto const& each : rows) {
      if (links.end().seq < last.seq) {
        links.accept(each);
        visit(each);
      }
    }
  }
}

std::vector<row> archived_log::some_after(std::uint64_t seq, std::size_t bytes) {
  if (seq >= pruned_through_) {
    auto lock = std::unique_lock{table_mutex_};
    auto rows = table_->some_after(seq, bytes);
    lock.unlock();
    // A hole within the table is damage, which the caller's chain names.
    if (rows.empty() || rows.front().seq == seq + 1 || seq >= before_table().seq) {
      return rows;
    }
  }
  auto rows = archived_rows(seq + 1);
  keep_about(bytes, rows);
  return rows;
}

std::optional<position> archived_log::find(std::uint64_t seq) {
  auto lock = std::unique_lock{table_mutex_};
  auto const found = table_->find(seq);
  auto const is_later = seq > table_->end().seq;
  lock.unlock();
  if (found || seq == 0 || is_later || seq > before_table().seq) {
    return found;
  }
  auto const rows = archived_rows(seq);
  if (rows.front().hash != hash_of(rows.front())) {
    throw corrupt_journal{seq, "its hash does not match its content"};
  }
  return position_of(rows.front());
}

position archived_log::before_table() {
  auto const lock = std::lock_guard{table_mutex_};
  auto const rows = table_->some_after(pruned_through_, 1);
  auto const before = rows.empty() ? position{} : position_before(rows.front());
  pruned_through_ = before.seq;
  return before;
}

void archived_log::drop(row_range rows) {
  auto const lock = std::lock_guard{table_mutex_};
  table_->drop(rows.first, rows.last);
}

std::vector<row> archived_log::archived_rows(std::uint64_t seq) {
  auto const lock = std::lock_guard{segments_mutex_};
  if (auto const known = segments_ ? segments_->holding(seq) : std::nullopt) {
    try {
      return segments_->rows_from(*known, seq);
    } catch (corrupt_journal const&) {
      segments_.reset();  // it may have been written again under another name
    }
  }
  auto const& listed = segments_.emplace(archive_);
  if (auto const found = listed.holding(seq)) {
    return listed.rows_from(*found, seq);
  }
  auto const gaps = listed.gaps_in({1, std::max(seq, pruned_through_.load())});
  throw corrupt_journal{
      seq, listed.describe_gap(*std::ranges::lower_bound(gaps, seq, {}, &row_range::last))};
}

}  // namespace chepiao::journal
