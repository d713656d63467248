#include "server/event_relay/relay.h"

#include <condition_variable>
#include <memory>
#include <mutex>
#include <stdexcept>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "platform/journal/memory_log.h"
#include "server/event_relay/journal_cursor.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::event_stream {
namespace {

// A journal whose row N has the time N. Change it only while no relay reads it.
struct test_journal {
  std::shared_ptr<journal::memory_disk> disk = std::make_shared<journal::memory_disk>();

  // Begins an epoch, and adds rows until there are `size`.
  void grow(std::size_t size, std::int64_t delay = 0) const {
    auto log = journal::memory_log{disk};
    auto const next = [&] {
      return instant{milliseconds{static_cast<std::int64_t>(disk->rows.size()) + 1 + delay}};
    };
    log.begin_epoch(next(), "test");
    while (disk->rows.size() < size) {
      log.append(next(), 1, std::vector<std::byte>(1));
    }
  }
  journal_source source() const {
    return {.end = [disk = disk] { return disk->rows.size(); },
            .read = [disk = disk](std::uint64_t after,
                                  std::size_t) { return std::vector{disk->rows.at(after)}; }};
  }
};

// A receiver that the test answers for, one attempt at a time.
class scripted_sink final : public event_sink {
 public:
  std::expected<std::size_t, delivery_failure> deliver(std::span<public_event const> events,
                                                       std::stop_token const& stop) override {
    auto lock = std::unique_lock{mutex_};
    offered_ = events.front().json;
    changed_.notify_all();
    changed_.wait(lock, stop, [&] { return offered_.empty(); });
    if (!offered_.empty() || !accepts_) {
      return std::unexpected{delivery_failure{.message = "refused"}};
    }
    return 1;
  }
  std::expected<void, delivery_failure> check() override { return {}; }

  // The first event of the attempt under way; waits for one.
  std::string offered() {
    auto lock = std::unique_lock{mutex_};
    changed_.wait(lock, [&] { return !offered_.empty(); });
    return offered_;
  }
  std::string answer(bool accepts) {
    auto event = offered();
    auto const lock = std::lock_guard{mutex_};
    accepts_ = accepts;
    offered_.clear();
    changed_.notify_all();
    return event;
  }

 private:
  std::mutex mutex_;
  std::condition_variable_any changed_;
  std::string offered_;
  bool accepts_ = false;
};

class event_relay : public testing::Test {
 protected:
  event_relay() { rows.grow(5); }

  // Row N gives the events "Na" and "Nb".
  void restart() {
    running.reset();
    auto owned = std::make_unique<scripted_sink>();
    sink = owned.get();
    auto const events_of = [](journal::row const& row) {
      return std::vector<public_event>{{.key = {}, .json = std::to_string(row.seq) + 'a'},
                                       {.key = {}, .json = std::to_string(row.seq) + 'b'}};
    };
    running = std::make_unique<relay>(destination{"test", std::move(owned), {milliseconds{0}}},
                                      relay::dependencies{cursors, rows.source(), events_of, time});
    running->start();
  }

  test::temporary_folder folder;
  test::manual_clock time{instant{milliseconds{1000}}};
  cursor_store cursors{folder.path()};
  test_journal rows;
  scripted_sink* sink = nullptr;
  std::unique_ptr<relay> running;
};

TEST_F(event_relay, a_failure_repeats_only_what_was_not_acknowledged) {
  restart();
  EXPECT_EQ(sink->answer(true), "1a");
  EXPECT_EQ(sink->answer(false), "1b");
  EXPECT_EQ(sink->offered(), "1b");
  auto const stuck = running->metrics();
  EXPECT_EQ(stuck.lag_rows, 5U);
  EXPECT_EQ(stuck.lag, milliseconds{999});
  EXPECT_EQ(stuck.failures, 1U);
  EXPECT_EQ(stuck.failure, "refused");
  sink->answer(true);
  EXPECT_EQ(sink->offered(), "2a");
  EXPECT_EQ(running->metrics().failure, "");
}

TEST_F(event_relay, a_restart_resumes_at_the_first_row_that_was_not_wholly_acknowledged) {
  restart();
  for (auto const* const expected : {"1a", "1b", "2a"}) {
    EXPECT_EQ(sink->answer(true), expected);
  }
  EXPECT_EQ(sink->offered(), "2b");
  restart();
  EXPECT_EQ(sink->offered(), "2a");
}

TEST_F(event_relay, a_replay_is_durable_and_wins_over_the_delivery_under_way) {
  restart();
  sink->answer(true);
  EXPECT_EQ(sink->offered(), "1b");
  running->replay_from(4);
  EXPECT_EQ(cursors.load("test").delivered.seq, 3U);
  sink->answer(true);
  EXPECT_EQ(sink->offered(), "4a");
  EXPECT_THROW(running->replay_from(0), std::out_of_range);
  EXPECT_THROW(running->replay_from(7), std::out_of_range);
}

TEST_F(event_relay, a_cursor_resumes_where_a_restored_journal_parts_from_the_lost_one) {
  rows.grow(40);
  auto const stored = cursor_at(rows.source(), 30);
  EXPECT_EQ(resume_point(rows.source(), stored).delivered.seq, 30U);
  for (auto const size : {std::size_t{14}, std::size_t{30}, std::size_t{60}}) {
    rows.disk->rows.resize(12);
    rows.grow(size, 500);
    EXPECT_EQ(resume_point(rows.source(), stored).delivered.seq, 12U) << size;
  }
}

TEST_F(event_relay, a_cursor_of_another_journal_starts_again) {
  auto const other = test_journal{};
  other.grow(9, 500);
  EXPECT_EQ(resume_point(rows.source(), cursor_at(other.source(), 9)).delivered.seq, 0U);
}

}  // namespace
}  // namespace chepiao::event_stream
