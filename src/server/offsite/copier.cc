#include "server/offsite/copier.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <spdlog/spdlog.h>

#include "platform/base/failure.h"
#include "platform/db/remove_with_wal.h"
#include "platform/journal/archiving.h"
#include "server/storage/catalogue.h"

namespace chepiao::app::offsite {
namespace {

constexpr auto kAuditLogEnd = "logbook.end";
constexpr auto kJournalReserve = std::uintmax_t{64} << 20U;
constexpr auto kChangeBytes = std::size_t{4} << 20U;
// A restore fetches each of them.
constexpr auto kChangesPerBaseMax = std::size_t{10'000};

// Visits the rows from `first` to `last` in batches.
void for_row_batches(journal::log& log, journal::row_range range, auto const& visit) {
  for (auto next = range.first; next <= range.last;) {
    auto rows = log.some_after(next - 1, kChunkBytes);
    std::erase_if(rows, [&](journal::row const& each) { return each.seq > range.last; });
    if (rows.empty()) throw journal::corrupt_journal{next, "rows are missing"};
    next = rows.back().seq + 1;
    visit(std::move(rows));
  }
}

// Its changes' names sort after those of all runs so far, also of one that has no base.
run_id next_run(std::span<base_name const> bases, run_id last) {
  constexpr auto kFirstToken = std::uint64_t{1'000'000'000'000'000'000};  // all have 19 digits
  auto const step = 1 + system_rng{}.next_u64() % (std::uint64_t{1} << 32U);
  auto const number = std::max(last.number, bases.empty() ? 1 : bases.back().run.number + 1);
  if (number > last.number) return {number, kFirstToken + step};
  auto const has_room = last.token >= kFirstToken && last.token < 2 * kFirstToken;
  return has_room ? run_id{number, last.token + step} : run_id{number + 1, kFirstToken + step};
}

}  // namespace

copier::copier(source& from,
               repository& repo,
               clock const& time,
               std::function<void(instant)> on_copied)
    : to{repo},
      chunks{repo, time},
      from_{from},
      time_{time},
      on_copied_{std::move(on_copied)},
      claim_{read_claim(from.folder)} {
  if (from_.has_lost_files()) throw std::runtime_error{"the data folder has lost files"};
  auto const bases = own_bases();
  auto const is_taken = claim_.is == writer_claim::status::taken;
  auto const known = from_.unrecorded_position.value_or(claim_.position.value_or(copy_position{}));
  last_ = known.last;
  if (is_taken || !claim_.position) {
    last_ = std::max(last_, to.last_change());
  } else {
    confirm_claim();
  }
  run_ = next_run(bases, std::exchange(last_, {}).run);
  first_shared_row_ = confirmed_row_ = shared_row_ = known.shared_row;
  position_.emplace(from.folder).write({{run_}, shared_row_});
  from_.unrecorded_position.reset();
  claim_repository(from.folder, bases);
  claim_ = read_claim(from.folder);
  try {
    if (!bases.empty()) archives_ = decode(to.read(to_text(bases.back()))).snapshots;
  } catch (std::runtime_error const& e) {
    spdlog::warn("off-site copy: {}, so the archive is read again", e.what());
  }
  from_.start_capture();
  for (auto const& [name, log] : from_.journals) {
    copied_rows_[name] = log->end().seq;
  }
}

copier::~copier() {
  from_.stop_capture();
}

std::vector<base_name> copier::own_bases() const {
  if (claim_.standby()) claim_.refuse();
  auto bases = to.bases();
  claim_.require_installation(bases);
  if (claim_.is != writer_claim::status::taken && claim_.is_overtaken_in(bases)) {
    to.read(to_text(bases.back()));  // only a holder of the recovery key may stop the sales
    lose_claim();
  }
  if (run_.number != 0 && !bases.empty() && bases.back().run > run_) {
    throw std::runtime_error{"an interrupted upload has arrived late, so a new run begins"};
  }
  return bases;
}

void copier::confirm_claim() {
  auto const later = to.changes_after(last_);
  auto const own = std::exchange(unconfirmed_, {});
  if (later.empty()) {
    confirmed_row_ = shared_row_;
    return;
  }
  to.read(to_text(later.front()));  // as in own_bases()
  // A snapshot of the machine's memory has resumed, and used the numbers of the true history.
  if (later.front().run == run_) {
    for (auto const& each : own) {
      to.store.remove(to_text(each));
    }
    if (!own.empty()) {
      shared_row_ = confirmed_row_;
      record_position({run_, own.front().number - 1});
    }
  }
  lose_claim();
}

void copier::lose_claim() const {
  try {
    record_loss(from_.folder, claim_);
  } catch (std::system_error const& e) {
    spdlog::error("off-site copy: a restart will not know of the takeover: {}", e.what());
  }
  claim_.refuse();
}

// A failure must not stop the uploads. The next start then takes this folder for an older one.
void copier::record_position(change_name const& last) {
  try {
    position_->write({last, shared_row_});
    from_.unrecorded_position.reset();
  } catch (std::system_error const& e) {
    from_.unrecorded_position = {last, shared_row_};
    report_failure("recording the position of the off-site copy", e);
  }
}

bool copier::has_new_sales() const {
  return from_.journals.at("journal.db")->end().seq != copied_rows_.at("journal.db");
}

void copier::write_heartbeat() {
  copy_changes(true);
}

void copier::finish() {
  is_finishing_ = true;
  copy_changes(true);
  record_position(last_);
}

void copier::copy_changes() {
  copy_changes(false);
}

void copier::copy_changes_if_due() {
  if (std::chrono::abs(time_.now() - cut_at_) >= kInterval) copy_changes(false);
}

// The files are those of the cut only if they are the same before and after it.
void copier::copy_changes(bool must_write) {
  auto const has_new_files = upload_changed_files(from_.plain_files(versions_));
  cut_at_ = time_.now();
  auto cut = from_.cut();
  if (must_write || has_new_files || !last_.is_point || !cut.databases.empty() ||
      cut.journal_ends != copied_rows_) {
    auto const is_point = cut.is_consistent && from_.plain_files(versions_) == versions_;
    upload(std::move(cut), has_new_files, cut_at_, is_point);
  }
  if (base_ && last_.is_point) on_copied_(cut_at_);
}

bool copier::upload_changed_files(file_versions const& now) {
  if (now == versions_) return false;
  auto files = file_set{};
  for (auto const& [name, version] : now) {
    auto const known = versions_.find(name);
    auto const is_same =
        known != versions_.end() && known->second == version && files_.contains(name);
    auto stored = is_same ? files_.at(name) : chunks.write_file(from_.folder / name, [] {});
    if (!stored && files_.contains(name) && from_.plain_files(now).contains(name))
      stored = files_.at(name);
    if (stored) files[name] = *std::move(stored);
  }
  versions_ = now;
  return std::exchange(files_, files) != files;
}

void copier::upload(source_cut cut, bool has_new_files, instant at, bool is_point) {
  auto part = contents{.files = has_new_files ? std::optional{files_} : std::nullopt};
  auto bytes = std::size_t{0};
  auto const write = [&](bool is_last) {
    last_ = {run_,
             last_.number + 1,
             at,
             is_last && is_point,
             part.files.has_value(),
             is_last && is_point && is_finishing_};
    part.shared_row = first_shared_row_;
    record_position(last_);
    to.write(to_text(last_), encode(std::exchange(part, {})));
    since_base_.push_back(last_);
    if (unconfirmed_.size() < kChangesPerBaseMax) unconfirmed_.push_back(last_);
    bytes = 0;
  };
  for (auto& [name, changes] : cut.databases) {
    while (!changes.pages.empty()) {
      auto page = changes.pages.extract(changes.pages.begin());
      bytes += page.mapped().size();
      part.databases[name].file_bytes = changes.file_bytes;
      part.databases[name].pages.insert(std::move(page));
      if (bytes >= kChangeBytes) write(false);
    }
  }
  for (auto const& end : cut.journal_ends) {
    auto const first = std::exchange(copied_rows_.at(end.first), end.second) + 1;
    for_row_batches(*from_.journals.at(end.first), {first, end.second}, [&](auto rows) {
      for (auto& row : rows) {
        bytes += sizeof row + row.payload.size();
        part.journals[end.first].push_back(std::move(row));
      }
      if (bytes >= kChangeBytes) write(false);
    });
  }
  write(true);
  if (base_) shared_row_ = copied_rows_.at("journal.db");
}

bool copier::is_base_due() const {
  if (base_ && from_.has_lost_files()) return false;
  return !base_ || is_damaged_ || since_base_.size() >= kChangesPerBaseMax ||
         (last_.number > base_->ready &&
          std::chrono::abs(time_.now() - base_->at) >= std::chrono::days{1});
}

// Each part is read at another moment. The changes since the first of them make it consistent.
void copier::write_base() {
  copy_changes(false);
  auto const after = last_.number;
  since_base_.clear();
  lacks_segments_ = false;
  auto base = contents{.files = files_};
  for (auto const& [name, log] : from_.journals) {
    add_journal(base, name, *log);
  }
  archives_ = base.snapshots;
  // It changes with every entry, and may be older than its database.
  if (auto end = chunks.write_file(from_.folder / kAuditLogEnd, [] {})) {
    base.snapshots[kAuditLogEnd] = *std::move(end);
  }
  for (auto const& name : from_.databases()) {
    add_database(base, name);
  }
  constexpr auto kTries = 10;
  for (auto tries = 0; tries == 0 || !last_.is_point; ++tries) {
    if (tries == kTries) throw std::runtime_error{"the data folder's files keep changing"};
    copy_changes(true);
  }
  if (from_.has_lost_files()) throw std::runtime_error{"the data folder has lost files"};
  auto const name = base_name{run_,
                              after,
                              last_.number,
                              last_.at,
                              claim_.installation,
                              to.key_fingerprint(),
                              claim_.writers.front()};
  to.write(to_text(name), encode(base));
  base_ = name;
  shared_row_ = copied_rows_.at("journal.db");
  record_position(last_);
  base_chunks_ = base.chunks();
  is_damaged_ = false;
  on_copied_(last_.at);
}

// In this order, each row is in a listed segment or among the rows, and none is after the last.
void copier::add_journal(contents& base, std::string const& name, journal::archived_log& log) {
  auto const first = log.before_table().seq + 1;
  auto const archive = from_.archive_files(name);
  auto const last = log.end().seq;
  if (!journal::missing_segments(log).empty()) lacks_segments_ = true;
  for (auto const& [path, version] : archive) {
    auto const known = archives_.find(path);
    auto stored = known != archives_.end() && known->second.bytes == version.bytes &&
                          chunks.reuse(known->second)
                      ? known->second
                      : chunks.write_file(from_.folder / path, [this] { copy_changes_if_due(); });
    if (!stored) throw std::runtime_error{path + " was deleted while it was copied"};
    base.snapshots[path] = *std::move(stored);
  }
  for_row_batches(log, {first, last}, [&](auto rows) {
    auto batch = contents{};
    batch.journals[name] = std::move(rows);
    base.row_chunks.push_back(chunks.write(encode(batch)));
    copy_changes_if_due();
  });
}

// Through a local file, because a reader that waited for the network would hold up checkpoints.
void copier::add_database(contents& base, std::string const& name) {
  auto const file = from_.folder / kScratchFolder / "offsite.db";
  create_directories(file.parent_path());
  remove_with_wal(file);
  if (space(file.parent_path()).available < file_size(from_.folder / name) + kJournalReserve) {
    throw std::runtime_error{"the data's disk has no room for a temporary copy of " + name};
  }
  try {
    from_.snapshot(name, file);
    base.snapshots[name] = chunks.write_file(file, [this] { copy_changes_if_due(); }).value();
  } catch (...) {
    remove_with_wal(file);
    throw;
  }
  remove_with_wal(file);
}

std::vector<std::string> copier::needed_objects() const {
  auto out = std::vector{to_text(base_.value())};
  std::ranges::transform(base_chunks_, std::back_inserter(out), chunk_name);
  std::ranges::transform(contents{.files = files_}.chunks(), std::back_inserter(out), chunk_name);
  for (auto const& each : since_base_) {
    out.push_back(to_text(each));
  }
  return out;
}

void copier::replace(std::string const& bad_name) {
  if (auto const id = parse_chunk_name(bad_name)) chunks.forget(*id);
  for (auto& [name, version] : versions_) {
    version = {};
  }
  is_damaged_ = true;
}

}  // namespace chepiao::app::offsite
