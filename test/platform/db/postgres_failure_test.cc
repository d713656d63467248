// Takeovers, lost connections and commits with an unknown outcome.

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <future>
#include <string>
#include <thread>
#include <vector>

#include <gmock/gmock.h>
#include <sqlite3.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "test/platform/cluster/serving_leader.h"
#include "test/platform/db/postgres_fixture.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using postgres::connection_lost;
using postgres::deposed;
using postgres::on_doubt;
using postgres::unavailable;
using testing::ExitedWithCode;
using testing::HasSubstr;
using testing::Not;
using testing::ThrowsMessage;

constexpr auto kInsertOne = "INSERT INTO items (id) VALUES (1)";

class postgres_failure : public test::postgres_fixture {
 protected:
  void terminate(sql::connection& db) const {
    admin().execute(fmt::format("SELECT pg_terminate_backend({}, 60000)",
                                db.query_text("SELECT pg_backend_pid()")));
  }

  // Runs the PL/pgSQL statement when an insert into `items` commits.
  void at_commit(std::string_view statement) const {
    admin().execute(
        fmt::format("CREATE FUNCTION act() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {}; RETURN "
                    "NULL; END $$;"
                    "CREATE CONSTRAINT TRIGGER act AFTER INSERT ON items INITIALLY DEFERRED "
                    "FOR EACH ROW EXECUTE FUNCTION act()",
                    statement));
  }
};

TEST_F(postgres_failure, stops_every_kind_of_write_of_a_deposed_node) {
  auto db = writer();
  db.execute(kInsertOne);
  take_over(2);
  EXPECT_THROW(transaction{db}, deposed);
  EXPECT_THROW(db.execute("DROP TABLE items"), deposed);
  EXPECT_THROW(db.query_text("WITH d AS (DELETE FROM items RETURNING id) SELECT id FROM d"),
               deposed);
  EXPECT_THROW(run_once(db, "INSERT INTO items (id, name) VALUES (2, ?)", std::string(99'000, 'x')),
               deposed);
  EXPECT_EQ(test::error_code_of([&] { db.execute("SELECT 1 INTO copy"); }), SQLITE_READONLY);
  EXPECT_THROW(db.execute("BEGIN; DELETE FROM items"), sql::error);
  EXPECT_EQ(ids(), "1");
}

TEST_F(postgres_failure, ends_the_process_of_a_deposed_node) {
  take_over(2);
  EXPECT_EXIT(writer(1, on_doubt::end_process).execute("DELETE FROM items"), ExitedWithCode(70),
              "");
}

TEST_F(postgres_failure, lets_no_write_follow_a_concurrent_takeover) {
  auto db = admin();
  for (auto epoch = std::uint64_t{1}; epoch <= 20; ++epoch) {
    auto acknowledged = std::atomic<int>{0};
    auto const write_until_deposed = [&](bool in_transaction) {
      auto old = writer(epoch);
      try {
        while (true) {
          auto work = std::optional<transaction>{};
          if (in_transaction) {
            work.emplace(old);
          }
          run_once(old, "INSERT INTO items (epoch) VALUES (?)", epoch);
          if (work) {
            work->commit();
          }
          ++acknowledged;
          acknowledged.notify_one();
        }
      } catch (deposed const&) {
        return;
      }
    };
    auto lone = std::async(std::launch::async, write_until_deposed, false);
    auto grouped = std::async(std::launch::async, write_until_deposed, true);
    acknowledged.wait(0);
    postgres::raise_fences(db, epoch + 1);
    auto const count = fmt::format("SELECT count(*) FROM items WHERE epoch = {}", epoch);
    auto const at_takeover = db.query_text(count);
    lone.get();
    grouped.get();
    EXPECT_EQ(db.query_text(count), at_takeover);
    EXPECT_EQ(std::to_string(acknowledged), at_takeover);
  }
}

TEST_F(postgres_failure, takes_over_from_a_frozen_writer_which_commits_nothing) {
  auto const child = ::fork();
  if (child == 0) {
    auto db = writer(1, on_doubt::end_process);
    auto work = transaction{db};
    db.execute(kInsertOne);
    std::ignore = std::raise(SIGSTOP);
    work.commit();
    std::_Exit(0);
  }
  auto status = 0;
  ::waitpid(child, &status, WUNTRACED);
  ASSERT_TRUE(WIFSTOPPED(status));
  take_over(2);
  ::kill(child, SIGCONT);
  ::waitpid(child, &status, 0);
  EXPECT_TRUE(ExitedWithCode(70)(status));
  EXPECT_EQ(ids(), "");
}

TEST_F(postgres_failure, keeps_the_transaction_of_a_slow_writer_and_the_snapshot_of_a_slow_reader) {
  auto db = writer();
  auto reader = writer();
  reader.execute("BEGIN; SELECT 1");
  auto work = transaction{db};
  db.execute(kInsertOne);
  admin().execute("SELECT pg_sleep(2.5)");  // the server's idle timeout has no test clock
  work.commit();
  EXPECT_EQ(ids(), "1");
  EXPECT_EQ(reader.query_text("SELECT count(*) FROM items"), "0");
}

TEST_F(postgres_failure, never_uses_a_lost_connection_again) {
  auto db = writer();
  auto work = transaction{db};
  db.execute(kInsertOne);
  terminate(db);
  EXPECT_THROW(work.commit(), connection_lost);
  EXPECT_THROW(db.execute(kInsertOne), connection_lost);
  EXPECT_THROW(db.query_text("SELECT 1"), connection_lost);
  EXPECT_EQ(ids(), "");
}

TEST_F(postgres_failure, ends_a_leader_that_loses_the_connection_during_a_commit) {
  at_commit("PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM pg_sleep(60)");
  auto const leader = test::serving_leader{};
  EXPECT_EXIT(writer(1, on_doubt::end_process).execute(kInsertOne), ExitedWithCode(70), "");
  EXPECT_EXIT(writer(1, on_doubt::end_process)
                  .execute(fmt::format("BEGIN IMMEDIATE; {}; COMMIT", kInsertOne)),
              ExitedWithCode(70), "");
}

TEST_F(postgres_failure, replaces_a_leaders_idle_connection_with_its_settings_and_fence) {
  auto const leader = test::serving_leader{};
  auto db = writer(1, on_doubt::end_process);
  db.execute("SET plan_cache_mode = force_custom_plan");
  run_once(db, "INSERT INTO items (id) VALUES (?)", 1);
  terminate(db);
  run_once(db, "INSERT INTO items (id) VALUES (?)", 2);
  EXPECT_EQ(ids(), "1 2");
  EXPECT_EQ(db.query_text("SHOW plan_cache_mode"), "force_custom_plan");
  terminate(db);
  take_over(2);
  EXPECT_EXIT(db.execute("DELETE FROM items"), ExitedWithCode(70), "");
  EXPECT_EQ(ids(), "1 2");
}

TEST_F(postgres_failure, fails_the_rest_of_a_transaction_that_a_leader_has_lost) {
  auto const leader = test::serving_leader{};
  auto db = writer(1, on_doubt::end_process);
  postgres::let_reads_wait(db);
  {
    auto work = transaction{db};
    db.execute(kInsertOne);
    EXPECT_THROW(db.query_text("SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(60)"),
                 unavailable);
    EXPECT_THROW(db.execute("INSERT INTO items (id) VALUES (2)"), unavailable);
    EXPECT_THROW(work.commit(), unavailable);
  }
  db.execute("INSERT INTO items (id) VALUES (3)");
  EXPECT_EQ(ids(), "3");
}

TEST_F(postgres_failure, sends_nothing_while_the_leader_is_paused) {
  auto const leader = test::serving_leader{};
  auto db = writer(1, on_doubt::end_process);
  auto idle = writer(1, on_doubt::end_process);
  auto const before = idle.query_text("SELECT pg_backend_pid()");
  {
    auto work = transaction{db};
    db.execute(kInsertOne);
    expire_lease_deadline();
    EXPECT_THROW(work.commit(), unavailable);
  }
  EXPECT_EQ(test::error_code_of([&] { db.execute(kInsertOne); }), SQLITE_BUSY);
  test::serving_leader::renew();
  db.execute("INSERT INTO items (id) VALUES (2)");
  EXPECT_EQ(ids(), "2");
  EXPECT_NE(idle.query_text("SELECT pg_backend_pid()"), before) << "the primary may be another";
}

TEST_F(postgres_failure, waits_for_a_leaders_commit_while_the_lease_is_not_renewed_either) {
  at_commit("PERFORM pg_sleep(0.3)");
  auto const leader = test::serving_leader{};
  auto db = writer(1, on_doubt::end_process);
  postgres::set_timeout(db, milliseconds{50});
  db.execute(kInsertOne);
  EXPECT_EQ(ids(), "1");
}

TEST_F(postgres_failure, gives_up_on_a_server_that_does_not_answer) {
  auto db = writer();
  auto const backend = db.query_text("SELECT pg_backend_pid()");
  postgres::set_timeout(db, milliseconds{50});
  EXPECT_THAT([&] { db.execute("SELECT pg_sleep(2)"); },
              ThrowsMessage<connection_lost>(HasSubstr("did not answer within 50 ms")));
  // Its snapshot would keep a later test from erasing rows.
  admin().execute(fmt::format("SELECT pg_terminate_backend({}, 60000)", backend));
}

TEST_F(postgres_failure, gives_up_on_a_lock_and_keeps_the_connection) {
  auto db = writer(1, on_doubt::end_process);
  EXPECT_EQ(db.query_text("SHOW lock_timeout"), "18s");
  db.execute("SET lock_timeout = 10");
  {
    auto blocker = writer();
    auto const holds_fence = transaction{blocker};
    EXPECT_EQ(test::error_code_of([&] { transaction{db}; }), SQLITE_BUSY);
    EXPECT_EQ(test::error_code_of([&] { db.execute(kInsertOne); }), SQLITE_BUSY);
  }
  db.execute(kInsertOne);
  EXPECT_EQ(ids(), "1");
}

TEST_F(postgres_failure, lets_a_read_outwait_a_lock_if_asked_to) {
  auto db = writer();
  db.execute("SET lock_timeout = 1");
  postgres::let_reads_wait(db);
  auto blocker = admin();
  auto lock = transaction{blocker};
  blocker.execute("LOCK items");
  auto const failures = [] { return reported_failures().by_cause; };
  auto const before = failures();
  auto read =
      std::async(std::launch::async, [&] { return db.query_text("SELECT count(*) FROM items"); });
  while (failures() == before && read.wait_for(milliseconds{1}) != std::future_status::ready) {
  }
  lock.commit();
  EXPECT_EQ(read.get(), "0");
}

TEST_F(postgres_failure, lets_no_transaction_outwait_a_lock) {
  auto db = writer();
  db.execute("SET lock_timeout = 1");
  postgres::let_reads_wait(db);
  auto blocker = admin();
  auto const lock = transaction{blocker};
  blocker.execute("LOCK items");
  auto const work = transaction{db};
  EXPECT_EQ(test::error_code_of([&] { db.query_text("SELECT count(*) FROM items"); }), SQLITE_BUSY);
}

TEST_F(postgres_failure, tells_a_database_that_is_away_from_a_wrong_url) {
  EXPECT_TRUE(postgres::is_away({.url = "postgresql://me@/db?host=/nonexistent"}));
  EXPECT_FALSE(postgres::is_away({.url = "postgresql://me:a@secret@/db"}));
  EXPECT_FALSE(postgres::is_away({.url = where().url + "?dbname=absent"}));
}

TEST_F(postgres_failure, lets_the_server_stop_a_slow_read_before_the_process_would_end) {
  auto db = postgres::connect(
      where(), {.is_read_only = true, .doubt = on_doubt::end_process, .timeout = kPatient});
  EXPECT_EQ(db.query_text("SHOW statement_timeout"), "48s");
  EXPECT_EQ(writer(1, on_doubt::end_process).query_text("SHOW statement_timeout"), "0");
  auto const slow = "BEGIN; SET LOCAL statement_timeout = 10; SELECT pg_sleep(60)";
  EXPECT_EQ(test::error_code_of([&] { db.execute(slow); }), SQLITE_INTERRUPT);
}

TEST_F(postgres_failure, does_not_acknowledge_a_commit_with_a_warning) {
  at_commit("RAISE WARNING 'not replicated'");
  EXPECT_THROW(writer().execute(kInsertOne), connection_lost);
  EXPECT_THROW(admin().execute("INSERT INTO items (id) VALUES (2)"), connection_lost);
  EXPECT_THROW(writer().execute("BEGIN IMMEDIATE; INSERT INTO items (id) VALUES (3); COMMIT"),
               connection_lost);
  EXPECT_EXIT(writer(1, on_doubt::end_process).execute("INSERT INTO items (id) VALUES (4)"),
              ExitedWithCode(70), "");
  EXPECT_EQ(ids(), "1 2 3 4") << "which is why the outcome is unknown, not a failure";
}

TEST_F(postgres_failure, reports_a_commit_that_was_refused) {
  at_commit("RAISE disk_full");
  auto fenced = writer();
  auto unfenced = admin();
  for (auto* const db : {&fenced, &unfenced}) {
    EXPECT_EQ(test::error_code_of([&] { db->execute(kInsertOne); }), SQLITE_FULL);
    db->execute("BEGIN IMMEDIATE");
    db->execute(kInsertOne);
    EXPECT_EQ(test::error_code_of([&] { db->execute("COMMIT"); }), SQLITE_FULL);
    EXPECT_EQ(db->query_text("SELECT count(*) FROM items"), "0");
  }
}

TEST_F(postgres_failure, reports_a_commit_that_rolled_back) {
  auto db = writer();
  auto work = transaction{db};
  db.execute(kInsertOne);
  EXPECT_THROW(db.execute("RELEASE no_such_savepoint"), sql::error);
  EXPECT_EQ(test::error_code_of([&] { work.commit(); }), SQLITE_ABORT);
}

TEST_F(postgres_failure, keeps_bound_values_out_of_errors) {
  auto db = writer();
  db.execute(
      "CREATE UNIQUE INDEX names ON items (name); INSERT INTO items (name) VALUES ('Zhang')");
  for (auto const* sql : {"INSERT INTO items (name) VALUES (?)", "SELECT CAST(? AS INTEGER)"}) {
    EXPECT_THAT([&] { run_once(db, sql, "Zhang"); },
                ThrowsMessage<sql::error>(Not(HasSubstr("Zhang"))));
  }
}

TEST_F(postgres_failure, bounds_its_prepared_statements) {
  auto db = writer();
  auto first = db.prepare("SELECT -1");
  first.run();
  for (auto i = 0; i < 600; ++i) {
    ASSERT_EQ(db.query_text(fmt::format("SELECT {}", i)), std::to_string(i));
  }
  EXPECT_EQ(db.query_text("SELECT count(*) <= 512 FROM pg_prepared_statements"), "1");
  EXPECT_TRUE(first.step());
}

TEST_F(postgres_failure, tries_the_host_that_last_answered_first) {
  auto db = admin();
  auto const folder = test::temporary_folder{};
  auto const listener = ::socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0);
  auto address = sockaddr_un{.sun_family = AF_UNIX, .sun_path = {}};
  (folder.path() / ".s.PGSQL.1").string().copy(address.sun_path, sizeof address.sun_path - 1);
  ASSERT_EQ(::bind(listener, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  ASSERT_EQ(::listen(listener, 1), 0);

  auto const hosts = fmt::format("?host={},{}&port=1,{}", folder.path().string(),
                                 db.query_text("SELECT host(inet_server_addr())"),
                                 db.query_text("SELECT inet_server_port()"));
  EXPECT_EQ(
      postgres::connect({.url = where().url + hosts}, {.timeout = kPatient}).query_text("SELECT 1"),
      "1");
  EXPECT_EQ(::accept(listener, nullptr, nullptr), -1) << "the silent host was not tried";
  ::close(listener);
}

TEST(postgres_url, never_shows_its_password_in_an_error) {
  // None of these reaches the network: they are malformed, or name a socket that does not exist.
  for (auto const* url :
       {"postgresql://me:secret%zz@/db", "postgresql://me:a@secret@/db", "me:secret",
        "postgresql://me:secret/x@/db", "postgresql://me:secret@/db?host=/nonexistent"}) {
    EXPECT_THAT([&] { postgres::connect({.url = url}); },
                ThrowsMessage<connection_lost>(Not(HasSubstr("secret"))))
        << url;
  }
}

}  // namespace
}  // namespace chepiao
