#include "back_office/reporting/reporting_store.h"

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>

#include <spdlog/spdlog.h>

#include "back_office/reporting/reporting_file.h"
#include "platform/base/failure.h"
#include "platform/db/open_database.h"
#include "platform/db/transaction.h"

namespace chepiao {
namespace {

// The journal's writer waits while a chunk is read, so a chunk is small.
constexpr auto kChunkBytes = std::size_t{128} << 10U;
// Long transactions write each page once; short ones let a waiting reader in.
constexpr auto kTransactionBytes = std::size_t{8} << 20U;
constexpr auto kPollInterval = milliseconds{1000};
// Readers that ask without a pause would force many small commits, which take the disk from the
// journal. With this pause, above 500 records a second there is one commit in each poll interval.
constexpr auto kPausePerRecord = milliseconds{2};
constexpr auto kRetryInterval = milliseconds{2000};
constexpr auto kNiceness = 15;
constexpr auto kIdleReadersMax = std::size_t{4};

}  // namespace

struct reporting_store::impl {
  impl(std::filesystem::path path,
       std::vector<fold_definition> all,
       std::function<std::optional<journal::position>(std::uint64_t)> const& row_at)
      : file{std::move(path)},
        definitions{std::move(all)},
        writer{open_reporting_file(file, definitions, row_at)},
        position{reported_position(writer)},
        applied{position.seq} {}

  void run(std::stop_token const&);
  void fold_until(std::uint64_t end, std::stop_token const&);
  void fold_row(journal::row const&, journal::position const& previous);

  std::filesystem::path const file;
  std::vector<fold_definition> const definitions;
  journal_source source;

  // Of the thread.
  sql::connection writer;
  journal::position position;
  std::vector<std::unique_ptr<reporting_fold>> folds;
  std::int64_t records_in_round = 0;

  std::atomic<std::uint64_t> applied;
  std::atomic<std::uint64_t> failures = 0;

  std::mutex mutex;
  std::condition_variable_any wake;
  std::condition_variable progressed;
  std::uint64_t wanted = 0;
  bool is_running = false;
  std::vector<std::unique_ptr<sql::connection>> idle_readers;

  std::atomic<refusal_id> lag_reason{refusal_code::overloaded};

  std::jthread thread;
};

void reporting_store::impl::run(std::stop_token const& stop) {
  ::pthread_setname_np(::pthread_self(), "reporting");
  ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), kNiceness);
  while (!stop.stop_requested()) {
    records_in_round = 0;
    try {
      fold_until(source.end(), stop);
      lag_reason = refusal_code::overloaded;
    } catch (std::exception const& e) {
      folds.clear();
      if (!stop.stop_requested()) {
        ++failures;
        lag_reason = report_failure("updating the reports", e);
      }
      auto lock = std::unique_lock{mutex};
      wake.wait_for(lock, stop, kRetryInterval, [] { return false; });
      continue;
    }
    auto lock = std::unique_lock{mutex};
    auto const pause = std::min(kPollInterval, milliseconds{kPausePerRecord * records_in_round});
    wake.wait_for(lock, stop, pause, [] { return false; });
    wake.wait_for(lock, stop, kPollInterval - pause, [&] { return wanted > position.seq; });
  }
  folds.clear();
}

void reporting_store::impl::fold_until(std::uint64_t end, std::stop_token const& stop) {
  while (position.seq < end && !stop.stop_requested()) {
    auto work = transaction{writer};
    for (auto i = folds.size(); i < definitions.size(); ++i) {
      folds.push_back(definitions[i].make(writer));
    }
    auto reached = position;
    for (auto bytes = std::size_t{0};
         bytes < kTransactionBytes && reached.seq < end && !stop.stop_requested();) {
      auto const rows = source.read(reached.seq, kChunkBytes);
      if (rows.empty()) {
        throw journal::corrupt_journal{reached.seq + 1, "it is missing"};
      }
      for (auto const& row : rows) {
        fold_row(row, reached);
        reached = journal::position_of(row);
        bytes += row.payload.size();
      }
    }
    for (auto const& fold : folds) {
      fold->flush();
    }
    save_reported_position(writer, reached);
    work.commit();
    position = reached;
    {
      auto const lock = std::lock_guard{mutex};
      applied = position.seq;
    }
    progressed.notify_all();
  }
}

void reporting_store::impl::fold_row(journal::row const& row, journal::position const& previous) {
  auto const follows = previous.seq == 0 || row.prev == previous.hash;
  if (row.seq != previous.seq + 1 || !follows || row.hash != journal::hash_of(row)) {
    throw journal::corrupt_journal{previous.seq + 1, "it does not fit the hash chain"};
  }
  if (row.kind != journal::row_kind::data) {
    return;
  }
  records_in_round += row.records;
  for (auto const& each : decode(row.payload)) {
    for (auto const& fold : folds) {
      fold->apply(row.seq, each);
    }
  }
}

reporting_store::reporting_store(
    std::filesystem::path const& data_folder,
    std::vector<fold_definition> definitions,
    std::function<std::optional<journal::position>(std::uint64_t)> const& row_at)
    : impl_{std::make_unique<impl>(data_folder / kReportingFile, std::move(definitions), row_at)} {}

reporting_store::~reporting_store() {
  stop();
}

void reporting_store::start(journal_source source) {
  auto const lock = std::lock_guard{impl_->mutex};
  impl_->source = std::move(source);
  impl_->is_running = true;
  impl_->thread = std::jthread{[this](std::stop_token const& stop) { impl_->run(stop); }};
}

void reporting_store::stop() {
  {
    auto const lock = std::lock_guard{impl_->mutex};
    impl_->is_running = false;
  }
  impl_->progressed.notify_all();
  impl_->thread = {};
}

refusal_id reporting_store::reason_for_lag() const {
  return impl_->lag_reason;
}

bool reporting_store::catch_up(milliseconds timeout) {
  auto lock = std::unique_lock{impl_->mutex};
  if (!impl_->is_running) {
    return false;
  }
  auto const end = impl_->source.end();
  if (impl_->applied >= end) {
    return true;
  }
  impl_->wanted = std::max(impl_->wanted, end);
  impl_->wake.notify_one();
  impl_->progressed.wait_for(lock, timeout,
                             [&] { return impl_->applied >= end || !impl_->is_running; });
  return impl_->applied >= end;
}

std::uint64_t reporting_store::applied_seq() const {
  return impl_->applied;
}

std::uint64_t reporting_store::lag_rows() const {
  auto const lock = std::lock_guard{impl_->mutex};
  auto const applied = impl_->applied.load();
  return impl_->is_running ? std::max(impl_->source.end(), applied) - applied : 0;
}

std::uint64_t reporting_store::failures() const {
  return impl_->failures;
}

// Readers are opened on demand: the handlers' pools bound how many there are.
reporting_store::read_transaction::read_transaction(reporting_store& store) : store_{store} {
  auto& own = *store_.impl_;
  {
    auto const lock = std::lock_guard{own.mutex};
    if (!own.idle_readers.empty()) {
      connection_ = std::move(own.idle_readers.back());
      own.idle_readers.pop_back();
    }
  }
  if (!connection_) {
    connection_ = std::make_unique<sql::connection>(open_reader(own.file));
  }
  connection_->execute("BEGIN");
}

reporting_store::read_transaction::~read_transaction() {
  auto& own = *store_.impl_;
  try {
    connection_->execute("COMMIT");
    auto const lock = std::lock_guard{own.mutex};
    if (own.idle_readers.size() < kIdleReadersMax) {
      own.idle_readers.push_back(std::move(connection_));
    }
  } catch (std::exception const&) {
    connection_.reset();  // its state is unknown, so it is not used again
  }
}

}  // namespace chepiao
