#include "agency/service/shared_nonces.h"

#include <chrono>
#include <exception>
#include <mutex>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "platform/base/failure.h"
#include "platform/db/mount.h"
#include "platform/db/transaction.h"
#include "platform/db/values.h"
#include "platform/runtime/bell_thread.h"

namespace chepiao::api::cloud {

struct queued_nonce {
  std::int64_t digest = 0;
  shared_nonces::callback done;
};

namespace {

constexpr auto kQueuedNoncesMax = std::size_t{8192};
// Twice the longest signing window.
constexpr auto kNonceLifetime = std::chrono::minutes{20};
constexpr auto kNonceExpiryInterval = seconds{1};

// In the schema of the agency journal, which a restore or a migration replaces and of which it
// copies only the journal. So the tables never outlive a gap in what they hold.
constexpr auto kNonceTables = R"(
CREATE TABLE nonces(digest bigint PRIMARY KEY, at bigint NOT NULL);
CREATE INDEX ON nonces(at);
CREATE TABLE nonces_start(at bigint NOT NULL);
)";

constexpr auto kInsertNonces = R"(
INSERT INTO nonces SELECT unnest(string_to_array(?1, ','))::bigint, ?2
ON CONFLICT DO NOTHING RETURNING digest)";

constexpr auto kDeleteOldNonces = R"(
DELETE FROM nonces WHERE ctid = ANY(ARRAY(
  SELECT ctid FROM nonces WHERE at < ?1 ORDER BY at LIMIT 20000)))";

void answer_nonce(queued_nonce& nonce, std::optional<signing::fault> why) {
  try {
    nonce.done(why);
  } catch (std::exception const& e) {
    report_failure("handling a signed call", e);
  }
}

}  // namespace

struct shared_nonces::impl {
  impl(postgres::mounted_store mounted, clock const& now) : store{std::move(mounted)}, time{now} {}

  // It needs no fence: the primary key also holds against a former leader. And a commit in doubt
  // only costs the client a new signature.
  sql::connection& connected() {
    if (!db) {
      db = postgres::connect(store.options.where, {.schema = store.schema});
    }
    return *db;
  }

  void open(instant if_new) {
    auto& to = connected();
    if (to.query_text("SELECT to_regclass('nonces')::varchar").empty()) {
      auto creation = transaction{to};
      to.execute(kNonceTables);
      run_once(to, "INSERT INTO nonces_start VALUES (?1)", if_new);
      creation.commit();
    }
    auto query = to.prepare("SELECT at FROM nonces_start");
    start = query.step() ? value_at<instant>(query, 0) : if_new;
  }

  // Returns the digests that were new.
  std::unordered_set<std::int64_t> insert(std::vector<queued_nonce> const& batch) {
    auto const now = time.now();
    if (std::chrono::abs(now - expired_at) >= kNonceExpiryInterval) {
      run_once(connected(), kDeleteOldNonces, instant{now - kNonceLifetime});
      expired_at = now;
    }
    auto digests = std::string{};
    for (auto const& each : batch) {
      digests += fmt::format("{}{}", digests.empty() ? "" : ",", each.digest);
    }
    auto fresh = std::unordered_set<std::int64_t>{};
    auto query = connected().prepare(kInsertNonces);
    for (fill(query, digests, now); query.step();) {
      fresh.insert(query.integer(0));
    }
    return fresh;
  }

  std::vector<queued_nonce> take_queue() {
    auto const lock = std::lock_guard{mutex};
    return std::exchange(queue, {});
  }

  void store_queue() {
    auto batch = take_queue();
    if (batch.empty()) {
      return;
    }
    auto fresh = std::unordered_set<std::int64_t>{};
    auto refusal = signing::fault::replayed;
    try {
      fresh = insert(batch);
    } catch (std::exception const& e) {
      report_failure("storing the nonces of signed calls", e);
      db.reset();
      refusal = signing::fault::too_many_calls;
    }
    for (auto& each : batch) {
      answer_nonce(each, fresh.erase(each.digest) > 0 ? std::nullopt : std::optional{refusal});
    }
  }

  postgres::mounted_store const store;
  clock const& time;
  instant start{};
  std::optional<sql::connection> db;
  instant expired_at{};

  std::mutex mutex;  // for the next two
  std::vector<queued_nonce> queue;
  bool is_stopped = false;
  bell_thread writer{"agency-nonces"};
};

shared_nonces::shared_nonces(std::filesystem::path const& agency_folder,
                             clock const& time,
                             instant start) {
  auto mounted = postgres::find_store(agency_folder / "journal.db");
  if (!mounted) {
    return;
  }
  impl_ = std::make_unique<impl>(*std::move(mounted), time);
  impl_->open(start);
  impl_->writer.start([&own = *impl_] {
    own.store_queue();
    return milliseconds::max();
  });
}

shared_nonces::~shared_nonces() {
  stop();
}

std::optional<instant> shared_nonces::remembers_from() const {
  return impl_ ? std::optional{impl_->start} : std::nullopt;
}

void shared_nonces::store(std::uint64_t digest, callback done) {
  if (!impl_) {
    done(std::nullopt);
    return;
  }
  auto lock = std::unique_lock{impl_->mutex};
  if (impl_->is_stopped || impl_->queue.size() >= kQueuedNoncesMax) {
    lock.unlock();
    done(signing::fault::too_many_calls);
    return;
  }
  impl_->queue.push_back({.digest = static_cast<std::int64_t>(digest), .done = std::move(done)});
  lock.unlock();
  impl_->writer.ring();
}

void shared_nonces::stop() {
  if (!impl_) {
    return;
  }
  {
    auto const lock = std::lock_guard{impl_->mutex};
    impl_->is_stopped = true;
  }
  impl_->writer.stop();
  for (auto& each : impl_->take_queue()) {
    answer_nonce(each, signing::fault::too_many_calls);
  }
}

}  // namespace chepiao::api::cloud
