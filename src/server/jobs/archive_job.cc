#include "server/jobs/archive_job.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "agency/service/audit.h"
#include "platform/base/large_file.h"
#include "platform/db/open_database.h"
#include "platform/journal/archiving.h"
#include "platform/journal/base_folder.h"
#include "platform/journal/recovery.h"
#include "sales/verify/audit.h"
#include "server/storage/archive_check.h"
#include "server/storage/archive_location.h"
#include "server/storage/catalogue.h"
#include "server/storage/storage_error.h"
#include "server/storage/store_list.h"
#include "server/storage/store_registry.h"

namespace chepiao::app {
namespace {

struct archive_interrupted : std::exception {};

// The work on one journal.
class archiver {
 public:
  archiver(archive_run const& run, journal::archived_log& log, journal_location const& location)
      : run_{run}, log_{log}, location_{location}, bases_{log.archive()} {}

  std::string work() {
    auto kept = bases_.bases_of(log_, log_.end().seq);
    if (kept.empty() && log_.before_table().seq == 0 &&
        !is_base_due(log_.find(1).value_or(log_.end()).at)) {
      return "nothing is old enough";
    }
    require_own_archive(log_, log_.archive());
    require_segments(log_);
    auto made = std::string{};
    auto const has_grown = kept.empty() || kept.front().seq < log_.end().seq;
    auto archived = journal::archive_rows(log_, may_stop_);
    if (has_grown && (kept.empty() || is_base_due(kept.front().made_at))) {
      kept.insert(kept.begin(), make_base());
      made = fmt::format(", a base at row {}", kept.front().seq);
      archived += journal::archive_rows(log_, may_stop_);  // so that a segment ends with the base
    }
    auto pruned = std::uint64_t{0};
    if (kept.size() >= 2) {
      kept.resize(2);
      pruned = prune(kept);
    }
    return fmt::format("{} rows archived{}, {} rows pruned", archived, made, pruned);
  }

 private:
  // The job's hour moves with daylight saving, and with the jobs before it.
  bool is_base_due(instant last) const {
    return run_.now - last >= std::chrono::days{run_.base_days} - std::chrono::hours{12};
  }

  std::uint64_t prune(std::span<journal::base const> kept) {
    for (auto const& each : kept) {
      bases_.require_chunks(each);
    }
    bases_.keep_only(kept);
    auto const last = kept.back().seq;
    move_journal_anchor(run_.data_folder, location_.store, log_.find(last + 1).value());
    return journal::prune_rows(log_, last, may_stop_);
  }

  journal::base make_base() {
    auto base = journal::base{.made_at = run_.now};
    add_audit_state(base);
    add_snapshot(base);
    for (auto const& store : all_stores()) {
      if (store.kind == store_kind::read_model &&
          std::ranges::count(store.depends_on, location_.store) > 0) {
        add_read_model(base, store.name);
      }
    }
    auto const end = log_.end();
    base.seq = end.seq;
    base.hash = end.hash;
    bases_.publish(base);
    return base;
  }

  // Adds the verifier's state to the base, or returns the journal's first flaw.
  std::optional<std::string> audit(journal::base& base, std::vector<std::byte>& state) {
    if (location_.store == kAgencyJournal.store) {
      auto flaw = api::resume_agency_audit(log_, state);
      if (!flaw) {
        base.files.push_back(bases_.store(kBaseAuditFile, state, may_stop_));
      }
      return flaw;
    }
    auto const save = [&](journal::position const& at, deferred_bytes const& bytes) {
      add_file(base, kBaseAuditFile, [&](auto const& path) { stream_snapshot(path, at, bytes); });
    };
    auto const report =
        audit_after(log_, std::move(state), [&](std::uint64_t /*seq*/) { may_stop_(); }, save);
    if (report.clean()) {
      return std::nullopt;
    }
    auto const& first = report.findings.at(0);
    return fmt::format("row {}: {}: {}", first.seq, first.code, first.detail);
  }

  void add_audit_state(journal::base& base) {
    auto start = newest_audit_state(log_);
    if (auto const flaw = audit_from(start, [&](auto& state) { return audit(base, state); })) {
      throw storage_error{
          "journal_not_clean",
          fmt::format("{} fails verification, so no base is made and nothing is pruned: {}",
                      location_.store, *flaw),
          "日志未通过校验，不生成基准，也不清理日志"};
    }
  }

  // Without one, a start replays the journal from its first row, as it does here.
  void add_snapshot(journal::base& base) {
    auto const snapshots = snapshot_folder{
        local_files(), (run_.data_folder / location_.folder / kBaseSnapshotPrefix).string()};
    for (auto const seq : snapshots.seqs()) {
      try {
        snapshots.visit(seq, [&](std::span<std::byte const> bytes) {
          auto const at = parse_snapshot(bytes).at;
          journal::require_row(log_, at.seq, at.hash, "a snapshot");
          base.files.push_back(bases_.store(fmt::format("{}{:020}.snap", kBaseSnapshotPrefix, seq),
                                            bytes, may_stop_));
        });
        return;
      } catch (corrupt_bytes const& e) {
        spdlog::warn("snapshot {} is left out of the base: {}", seq, e.what());
      }
    }
  }

  // The copy keeps every page in its place, so that unchanged chunks are not stored again.
  void add_read_model(journal::base& base, std::string_view name) {
    add_file(base, name, [&](std::filesystem::path const& copy) {
      auto source = open_reader(run_.data_folder / name);
      sql::backup(source, copy);
      may_stop_();
      require_intact(copy, name);
    });
  }

  // Adds what `write` puts into a scratch file.
  void add_file(journal::base& base,
                std::string_view name,
                std::function<void(std::filesystem::path const&)> const& write) {
    auto const folder = run_.data_folder / kScratchFolder / "base";
    auto const copy = folder / name;
    remove_all(folder);
    create_directories(folder);
    try {
      write(copy);
      base.files.push_back(bases_.store(std::string{name}, mapped_file{copy}.bytes(), may_stop_));
    } catch (...) {
      auto ignored = std::error_code{};
      remove_all(folder, ignored);
      throw;
    }
    remove_all(folder);
  }

  static void require_intact(std::filesystem::path const& copy, std::string_view name) {
    auto db = sql::connection{copy};
    // In SQLite 3.40, quick_check finds nulls that are not there in some WITHOUT ROWID tables.
    if (db.query_text("PRAGMA integrity_check(1)") != "ok") {
      throw storage_error{
          "store_damaged",
          fmt::format("{} is damaged, so no base is made; run `chepiao rebuild`", name),
          "读模型已损坏，无法生成基准，请重建"};
    }
    db.execute("PRAGMA application_id = 0");  // any data folder may use it
  }

  archive_run const& run_;
  journal::archived_log& log_;
  journal_location const& location_;
  journal::base_folder const bases_;
  journal::interruption_point const may_stop_ = [this] {
    if (run_.stop.stop_requested()) {
      throw archive_interrupted{};
    }
  };
};

}  // namespace

std::string archive_journals(archive_run const& run) {
  claim_linked_archive(run.data_folder);
  try {
    auto summary = "sales: " + archiver{run, run.sales, kSalesJournal}.work();
    if (run.agencies != nullptr) {
      summary += "; agencies: " + archiver{run, *run.agencies, kAgencyJournal}.work();
    }
    return summary;
  } catch (archive_interrupted const&) {
    return "interrupted by a stop; the next run goes on";
  }
}

}  // namespace chepiao::app
