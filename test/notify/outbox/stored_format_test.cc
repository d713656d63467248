#include <filesystem>
#include <string_view>

#include <gtest/gtest.h>

#include "notify/outbox/outbox.h"
#include "platform/db/sql.h"
#include "test/notify/outbox/letters.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao::outbound::stored_format_tests {
namespace {

using namespace std::string_view_literals;

// An outbox.db of release 003bb6a with one pending message: seats_seen, in English, to channel 3.
void write_version_1(std::filesystem::path const& file) {
  auto db = sql::connection{file};
  db.execute(R"sql(
CREATE TABLE letters (
  id INTEGER PRIMARY KEY, kind INTEGER NOT NULL, state INTEGER NOT NULL, rank INTEGER NOT NULL,
  posted_at INTEGER NOT NULL, next_at INTEGER NOT NULL, give_up_at INTEGER NOT NULL,
  attempts INTEGER NOT NULL, content BLOB NOT NULL, trace BLOB NOT NULL
) STRICT;
CREATE INDEX letters_due ON letters (rank, next_at) WHERE state = 0;
CREATE INDEX letters_by_state ON letters (state, id);
CREATE TABLE progress (one INTEGER PRIMARY KEY CHECK (one = 1), seq INTEGER NOT NULL) STRICT;
PRAGMA user_version = 1;)sql");
  auto const seal = test::plain_seal().seal;
  auto const content = seal("\14\1\22\0\0\0003@channels.invalid\7\0\0\0journey\2\0\0\0G1"sv, 5);
  auto const trace = seal("\25\0\0\0003***@channels.invalid\4\0\0\0busy"sv, 5);
  db.prepare("INSERT INTO letters VALUES (5, 12, 0, 0, 1000, 16000, 1801000, 1, ?, ?)")
      .bind_blob(1, content)
      .bind_blob(2, trace)
      .run();
}

TEST(outbox_format, delivers_a_pending_message_of_version_1) {
  auto const folder = chepiao::test::temporary_folder{};
  write_version_1(folder.path() / "outbox.db");
  auto time = chepiao::test::manual_clock{instant{seconds{16}}};
  auto transport = test::patient_carrier{};
  auto box = outbox{folder.path(),
                    {.from = {"Demo Rail", "tickets@rail.example"}},
                    test::plain_seal(),
                    transport,
                    time};
  auto const sent = transport.next({.is = receipt::outcome::taken, .said = "ok"});
  EXPECT_EQ(sent.to, "3@channels.invalid");
  EXPECT_EQ(sent.about.facts.at("journey"), "G1");
  box.stop();
  auto const all = box.list(letter_state::sent, 100, 10);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].kind, letter_kind::seats_seen);
  EXPECT_EQ(all[0].to, "3***@channels.invalid");
  EXPECT_EQ(all[0].attempts, 2U);
}

}  // namespace
}  // namespace chepiao::outbound::stored_format_tests
