#include "agency/tasks/recovery.h"

#include <algorithm>
#include <optional>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "agency/dispatch/codec.h"
#include "agency/tasks/replay.h"
#include "agency/tasks/sql.h"
#include "platform/base/bytes.h"
#include "platform/db/transaction.h"

namespace chepiao::bureau {
namespace {

constexpr auto kRowsAtOnce = 500;  // of the journal, in one transaction of the books

void demand_row(journal::log& log, journal::position const& seen, std::string_view by) {
  auto const there = log.find(seen.seq);
  if (!there || there->hash != seen.hash) {
    throw journal::corrupt_journal{
        seen.seq, fmt::format("{} prove that it was durable, but it is missing or another", by)};
  }
}

void use_newest_snapshot(agency::dispatch_rules rules,
                         journal::log& log,
                         snapshots const& shelf,
                         recovered_state& into) {
  for (auto const seq : shelf.seqs()) {
    try {
      auto const s = shelf.read(seq);
      demand_row(log, s.at, "snapshots");
      into.state = state_in(rules, s);
      into.report.snapshot_seq = seq;
      return;
    } catch (corrupt_bytes const& e) {
      into.report.notes.push_back(fmt::format("snapshot {} passed over: {}", seq, e.what()));
    } catch (std::system_error const& e) {
      into.report.notes.push_back(fmt::format("snapshot {} passed over: {}", seq, e.what()));
    }
  }
  into.state = std::make_unique<agency::dispatcher>(rules);
}

// Enters rows in the books, many in one transaction.
class catching_up {
 public:
  catching_up(sqlite::connection& db, book_fold& books)
      : db_{db}, books_{books}, seen_{books.position().seq} {}

  std::uint64_t seen() const { return seen_; }
  void take(journal::row const& row, std::vector<agency::record> const& records) {
    if (!open_) {
      open_.emplace(db_);
    }
    books_.enter(journal::position_of(row), records);
    if (++rows_ % kRowsAtOnce == 0) {
      finish();
    }
  }
  std::uint64_t finish() {
    if (open_) {
      open_->commit();
      open_.reset();
    }
    return rows_;
  }

 private:
  sqlite::connection& db_;
  book_fold& books_;
  std::uint64_t seen_;
  std::uint64_t rows_ = 0;
  std::optional<transaction> open_;
};

std::uint64_t remove_orphans(sqlite::connection& db) {
  auto removal = transaction{db};
  auto count = std::uint64_t{0};
  for (auto const* table : {"papers", "filings", "uploads"}) {
    run_once(db, fmt::format("DELETE FROM {} WHERE task > (SELECT coalesce(max(id), 0) FROM tasks)",
                             table));
    count = std::max(count, static_cast<std::uint64_t>(db.changes()));
  }
  removal.commit();
  return count;
}

}  // namespace

recovered_state recover(agency::dispatch_rules rules,
                        journal::log& log,
                        snapshots const& shelf,
                        sqlite::connection& db,
                        book_fold& books) {
  auto out = recovered_state{};
  use_newest_snapshot(rules, log, shelf, out);
  auto entering = catching_up{db, books};
  if (entering.seen() > 0) {
    demand_row(log, books.position(), "the books");
  }
  auto const folded = out.report.snapshot_seq;
  log.read_after(std::min(folded, entering.seen()), [&](journal::row const& row) {
    if (row.kind != journal::row_kind::data) {
      return;
    }
    auto const records = agency::decode(row.payload);
    if (row.seq > folded) {
      apply_all(*out.state, records);
      ++out.report.rows_folded;
    }
    if (row.seq > entering.seen()) {
      entering.take(row, records);
    }
  });
  out.report.rows_entered = entering.finish();
  out.report.papers_removed = remove_orphans(db);
  return out;
}

}  // namespace chepiao::bureau
