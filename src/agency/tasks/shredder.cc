#include "agency/tasks/shredder.h"

#include <algorithm>

#include <fmt/format.h>

#include "agency/tasks/disruption_store.h"
#include "agency/tasks/papers.h"
#include "platform/base/guarded_clock.h"
#include "platform/db/values.h"

namespace chepiao::bureau {
namespace {

constexpr auto kEvery = std::chrono::minutes{10};
constexpr auto kSoon = seconds{1};         // while there is more
constexpr auto kEndsAtOnce = seconds{10};  // of tasks' ends
constexpr auto kUploadKept = std::chrono::days{1};

std::optional<instant> first_end_after(sql::connection& db, instant at) {
  auto query =
      db.prepare("SELECT min(ended_at) FROM tasks WHERE ended_at IS NOT NULL AND ended_at > ?");
  fill(query, at).step();
  return value_at<std::optional<instant>>(query, 0);
}

// Tasks that ended by then have lost their papers.
instant done_until(sql::connection& db) {
  auto query = db.prepare("SELECT value FROM marks WHERE name = 'shredded'");
  return query.step() ? value_at<instant>(query, 0) : instant{};
}

void drop_uploads(sql::connection& db, instant before) {
  run_once(db,
           "DELETE FROM papers WHERE kind = ? AND (task, lease) IN "
           "(SELECT task, lease FROM uploads WHERE at < ?)",
           paper_kind::result, before);
  run_once(db, "DELETE FROM uploads WHERE at < ?", before);
}

}  // namespace

shredder::shredder(writer& w, seconds kept, clock const& time) : writer_{w}, kept_{kept}, time_{time} {}

void shredder::look(instant now) {
  if (now >= next_) {
    next_ = now + kEvery;
    if (is_in_doubt(time_)) return;
    writer_.write([this, now] { shred(now); });
  }
}

void shredder::shred(instant now) {
  auto& db = writer_.db();
  drop_uploads(db, now - kUploadKept);
  if (expire_disruptions(db, now - kept_)) next_ = now + kSoon;
  // Ids rise with time: only those that go are looked at.
  run_once(db,
           "DELETE FROM terminal_events WHERE id < "
           "(SELECT id FROM terminal_events WHERE at >= ? ORDER BY id LIMIT 1)",
           now - kept_);
  auto const done = done_until(db);
  auto const first = first_end_after(db, done);
  if (!first || *first > now - kept_) {
    return;
  }
  auto const until = std::min(*first + kEndsAtOnce, now - kept_);
  for (auto const* table : {"papers", "search_keys", "callback_attempts", "callbacks"}) {
    run_once(db,
             fmt::format("DELETE FROM {} WHERE task IN "
                         "(SELECT id FROM tasks WHERE ended_at > ? AND ended_at <= ?)",
                         table),
             done, until);
  }
  run_once(db, "INSERT OR REPLACE INTO marks (name, value) VALUES ('shredded', ?)", until);
  next_ = now + kSoon;
}

}  // namespace chepiao::bureau
