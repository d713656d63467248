#include "notify/push/message_store.h"

#include <chrono>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "test/notify/push/world.h"

namespace chepiao::channels::message_store_tests {
namespace {

using namespace std::chrono_literals;

// A messages.db of release 003bb6a. Message 7 was sent. Message 8, with the fact order = "E4711",
// has failed twice and is due in a minute.
void write_version_1(test::world const& here) {
  auto db = sql::connection{here.folder.path() / "messages.db"};
  db.execute(fmt::format(R"sql(
CREATE TABLE messages (
  id INTEGER PRIMARY KEY, channel TEXT NOT NULL, event TEXT NOT NULL, title TEXT NOT NULL,
  state INTEGER NOT NULL, attempts INTEGER NOT NULL, said TEXT NOT NULL, told_at INTEGER NOT NULL,
  next_at INTEGER NOT NULL, content BLOB NOT NULL
) STRICT;
CREATE INDEX messages_due ON messages (next_at) WHERE state = 0;
INSERT INTO messages VALUES
  (7, 'hook', 'over', 'Job ended', 1, 1, 'ok', {0} - 90000, {0} - 89000, x''),
  (8, 'hook', 'ordered', 'Seats held', 0, 2, 'timeout', {0} - 15000, {0} + 60000,
   x'01000000050000006f7264657205000000453437313100000000');
PRAGMA user_version = 1;)sql",
                         here.time.now().time_since_epoch().count()));
}

channel_settings hook() {
  return {.name = "hook", .kind = "ntfy", .with = {{"topic", "tickets"}}};
}

TEST(message_store, keeps_the_history_of_version_1) {
  auto here = test::world{};
  write_version_1(here);
  auto const all = notifier{here.parts(), {hook()}}.latest(10);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].state, message_state::waiting);
  EXPECT_EQ(all[1].id, 7U);
  EXPECT_EQ(all[1].channel, "hook");
  EXPECT_EQ(all[1].what, event::over);
  EXPECT_EQ(all[1].title, "Job ended");
  EXPECT_EQ(all[1].state, message_state::sent);
  EXPECT_EQ(all[1].attempts, 1U);
  EXPECT_EQ(all[1].said, "ok");
  EXPECT_EQ(all[1].told_at, here.time.now() - 90s);
  EXPECT_EQ(all[1].next_at, here.time.now() - 89s);
}

TEST(message_store, delivers_a_pending_message_of_version_1_on_schedule_and_once) {
  auto here = test::world{};
  write_version_1(here);
  here.calls.answer_with({std::unexpected{outbound::no_answer::timed_out}, test::ntfy_takes_it()});
  auto const run_after = [&](milliseconds time) {
    here.time.advance(time);
    auto restarted = notifier{here.parts(), {hook()}};
    restarted.work();
    return restarted.latest(1).at(0);
  };
  EXPECT_EQ(run_after(59s).attempts, 2U);
  auto const postponed = run_after(1s);
  EXPECT_EQ(postponed.next_at, here.time.now() + 4min);
  EXPECT_EQ(run_after(4min).state, message_state::sent);
  EXPECT_EQ(run_after(1h).attempts, 4U);
  ASSERT_EQ(here.calls.calls.size(), 2U);
  EXPECT_TRUE(here.calls.calls[1].body.contains("E4711")) << here.calls.calls[1].body;
}

TEST(message_store, finishes_an_interrupted_conversion) {
  auto here = test::world{};
  write_version_1(here);
  sql::connection{here.folder.path() / "messages.db"}.execute(outbound::letter_tables() +
                                                              "PRAGMA user_version = 2;");
  auto reopened = notifier{here.parts(), {hook()}};
  reopened.tell(test::some_order());
  auto const all = reopened.latest(10);
  ASSERT_EQ(all.size(), 3U);
  EXPECT_EQ(all[0].id, 9U);
}

TEST(message_store, keeps_the_messages_of_two_writers) {
  auto here = test::world{};
  auto first = notifier{here.parts(), {hook()}};
  auto second = notifier{here.parts(), {hook()}};
  first.tell(test::some_order());
  second.tell(test::some_order());
  first.tell(test::some_order());
  EXPECT_EQ(second.latest(10).size(), 3U);
}

}  // namespace
}  // namespace chepiao::channels::message_store_tests
