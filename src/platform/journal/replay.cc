#include "platform/journal/replay.h"

#include <condition_variable>
#include <deque>
#include <exception>
#include <mutex>
#include <optional>
#include <thread>

#include <pthread.h>

#include "platform/base/bytes.h"

namespace chepiao::journal::detail {
namespace {

// Fewer rows are read in less time than it takes to start a thread.
constexpr auto kReadAheadRowsMin = std::uint64_t{256};
// Rows cross threads in chunks, so that neither thread wakes the other for each row.
constexpr auto kChunkRecords = std::size_t{512};
constexpr auto kChunkBytes = std::size_t{1} << 20;
constexpr auto kChunksAhead = std::size_t{8};

using row_preparer = std::function<row_action(row const&)>;
using chunk = std::vector<row_action>;

row_action prepare_row(row_preparer const& prepare, row const& r) {
  try {
    return prepare(r);
  } catch (corrupt_bytes const& e) {
    throw corrupt_journal{r.seq, e.what()};
  }
}

// A thread that prepares rows into a bounded queue. The destructor stops it.
class read_ahead {
 public:
  read_ahead(log& source, std::uint64_t after, row_preparer const& prepare)
      : thread_{[this, &source, after, &prepare] { run(source, after, prepare); }} {
    ::pthread_setname_np(thread_.native_handle(), "read-journal");
  }
  ~read_ahead() {
    {
      auto const lock = std::lock_guard{mutex_};
      is_cancelled_ = true;
    }
    not_full_.notify_one();
    thread_.join();
  }
  read_ahead(read_ahead const&) = delete;
  read_ahead& operator=(read_ahead const&) = delete;

  // Nothing at the end of the journal. Throws the reader's error once the queue is empty.
  std::optional<chunk> pop() {
    auto lock = std::unique_lock{mutex_};
    not_empty_.wait(lock, [&] { return !queue_.empty() || is_finished_; });
    if (queue_.empty()) {
      if (error_) {
        std::rethrow_exception(error_);
      }
      return std::nullopt;
    }
    auto rows = std::move(queue_.front());
    queue_.pop_front();
    not_full_.notify_one();
    return rows;
  }

 private:
  struct cancelled : std::exception {};

  void push(chunk rows) {
    auto lock = std::unique_lock{mutex_};
    not_full_.wait(lock, [&] { return queue_.size() < kChunksAhead || is_cancelled_; });
    if (is_cancelled_) {
      throw cancelled{};
    }
    queue_.push_back(std::move(rows));
    not_empty_.notify_one();
  }

  void run(log& source, std::uint64_t after, row_preparer const& prepare) {
    auto rows = chunk{};
    auto error = std::exception_ptr{};
    try {
      auto records = std::size_t{0};
      auto bytes = std::size_t{0};
      source.read_after(after, [&](row const& r) {
        rows.push_back(prepare_row(prepare, r));
        records += std::size_t{1} + r.records;
        bytes += r.payload.size();
        if (records >= kChunkRecords || bytes >= kChunkBytes) {
          push(std::exchange(rows, {}));
          records = bytes = 0;
        }
      });
    } catch (...) {
      error = std::current_exception();
    }
    auto const lock = std::lock_guard{mutex_};
    queue_.push_back(std::move(rows));  // also after an error: the rows before it are valid
    error_ = std::move(error);
    is_finished_ = true;
    not_empty_.notify_one();
  }

  std::mutex mutex_;
  std::condition_variable not_full_;
  std::condition_variable not_empty_;
  std::deque<chunk> queue_;
  std::exception_ptr error_;
  bool is_finished_ = false;
  bool is_cancelled_ = false;
  std::thread thread_;  // last: it uses the other members as soon as it exists
};

}  // namespace

void replay_rows(log& source, std::uint64_t after, row_preparer const& prepare) {
  if (source.end().seq < after + kReadAheadRowsMin) {
    source.read_after(after, [&](row const& r) { prepare_row(prepare, r)(); });
    return;
  }
  auto reader = read_ahead{source, after, prepare};
  while (auto rows = reader.pop()) {
    for (auto& action : *rows) {
      action();
    }
  }
}

}  // namespace chepiao::journal::detail
