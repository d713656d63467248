#include "platform/journal/durable_mark.h"

#include <optional>
#include <utility>

#include "platform/base/failure.h"
#include "platform/db/values.h"

namespace chepiao::journal {
namespace {

// Under load the rows themselves carry the position, so there is no need to keep up with them.
constexpr auto kMarkPause = milliseconds{10};
constexpr auto kMarkRetryPause = milliseconds{500};

// After a failover the connection may lead to a server that lacks the row. A mark beyond its
// journal would keep every node from starting there.
constexpr auto kAdvanceMark = R"(
UPDATE durable SET seq = greatest(seq, ?1)
WHERE EXISTS (SELECT FROM journal WHERE book = 1 AND journal.seq = ?1))";

}  // namespace

durable_mark::durable_mark(postgres::mounted_store store)
    : store_{std::move(store)}, thread_{[this](std::stop_token const& stop) { run(stop); }} {}

void durable_mark::advance_to(std::uint64_t seq) {
  {
    auto const guard = std::lock_guard{mutex_};
    wanted_ = seq;
  }
  advanced_.notify_one();
}

void durable_mark::run(std::stop_token const& stop) {
  auto db = std::optional<sql::connection>{};
  auto published = std::uint64_t{0};
  auto lock = std::unique_lock{mutex_};
  while (advanced_.wait(lock, stop, [&] { return wanted_ > published; })) {
    auto const seq = wanted_;
    lock.unlock();
    try {
      if (!db) {
        db = postgres::connect(store_.options.where,
                               {.schema = store_.schema, .timeout = milliseconds{2000}});
        db->execute("SET synchronous_commit = off");
      }
      run_once(*db, kAdvanceMark, seq);
      published = seq;
      std::this_thread::sleep_for(kMarkPause);
    } catch (sql::error const& e) {
      report_failure("publishing the durable journal position", e);
      db.reset();
      if (stop.stop_requested()) {
        return;
      }
      std::this_thread::sleep_for(kMarkRetryPause);
    }
    lock.lock();
  }
}

}  // namespace chepiao::journal
