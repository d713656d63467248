#include "platform/journal/postgres_log.h"

#include <memory>
#include <optional>

#include <gtest/gtest.h>

#include "platform/journal/durable_mark.h"
#include "platform/journal/memory_log.h"
#include "samples.h"
#include "test/support/test_postgres.h"

namespace chepiao::journal {
namespace {

using test::append_sample;
using test::kStart;
using test::rows_of;

class postgres_journal : public testing::Test {
 protected:
  void SetUp() override {
    if (test::postgres_url().empty()) {
      GTEST_SKIP() << "no PostgreSQL server";
    }
    installation_ = std::make_unique<test::temporary_installation>();
  }

  postgres::mounted_store store(std::optional<std::uint64_t> epoch) const {
    return {.options = {.where = installation_->where(), .epoch = epoch},
            .name = "sales_journal",
            .schema = installation_->where().prefix + "_sales_journal"};
  }

  void execute(std::string const& sql) const {
    postgres::connect(installation_->where(), {.schema = store({}).schema}).execute(sql);
  }

  void take_over(std::uint64_t epoch) const {
    auto db = postgres::connect(installation_->where());
    postgres::raise_fences(db, epoch);
  }

  // An epoch and so many batches.
  position write(std::uint64_t batches, std::size_t size = 40) const {
    auto log = postgres_log{store(1)};
    log.begin_epoch(kStart, "test");
    for (auto i = std::uint64_t{1}; i <= batches; ++i) {
      append_sample(log, i, size);
    }
    return log.end();
  }

 private:
  std::unique_ptr<test::temporary_installation> installation_;
};

TEST_F(postgres_journal, writes_the_same_chain_as_any_other_log) {
  auto other = memory_log{std::make_shared<memory_disk>()};
  other.begin_epoch(kStart, "test");
  for (auto i = std::uint64_t{1}; i <= 5; ++i) {
    append_sample(other, i, 2'000'000);
  }
  EXPECT_EQ(write(5, 2'000'000).hash, other.end().hash);
  auto log = postgres_log{store(1)};
  EXPECT_EQ(log.end().hash, other.end().hash);
  EXPECT_EQ(rows_of(log).size(), 6U);
  EXPECT_EQ(rows_of(log, 4).front().payload, rows_of(other, 4).front().payload);
  EXPECT_EQ(log.some_after(1, 1).size(), 1U);
  EXPECT_FALSE(log.find(7));
}

TEST_F(postgres_journal, takes_no_row_after_a_takeover_even_before_the_successor_wrote) {
  auto old = postgres_log{store(1)};
  old.begin_epoch(kStart, "old");
  take_over(2);
  EXPECT_THROW(append_sample(old, 1), append_failed);
  EXPECT_THROW(postgres_log{store(1)}.begin_epoch(kStart, "late"), append_failed);
  EXPECT_EQ(postgres_log{store(2)}.begin_epoch(kStart, "new").seq, 2U);
}

TEST_F(postgres_journal, shows_a_follower_only_what_a_leader_saw_acknowledged) {
  auto follower = postgres_log{store({})};
  EXPECT_TRUE(follower.some_after(0, 1 << 20).empty());
  write(3);
  execute("UPDATE durable SET seq = 0");  // the leader died before it could say so
  EXPECT_EQ(follower.some_after(0, 1 << 20).size(), 3U);
  EXPECT_EQ((postgres_log{store({}), visible_rows::all}.end().seq), 4U);
  postgres_log{store(1)}.begin_epoch(kStart, "next");
  EXPECT_EQ(follower.some_after(3, 1 << 20).size(), 2U);
}

TEST_F(postgres_journal, is_not_marked_durable_beyond_its_end) {
  write(3);
  durable_mark{store(1)}.advance_to(5);  // by a leader that wrote row 5 to another server
  EXPECT_EQ(postgres_log{store({})}.end().seq, 4U);
}

TEST_F(postgres_journal, names_a_changed_or_missing_row) {
  write(4);
  auto const damaged_row = [&] {
    try {
      auto log = postgres_log{store(1)};
      rows_of(log);
    } catch (corrupt_journal const& e) {
      return e.seq();
    }
    return std::uint64_t{0};
  };
  execute("UPDATE journal SET records = 2 WHERE seq = 4");
  EXPECT_EQ(damaged_row(), 4U);
  execute("DELETE FROM journal WHERE seq = 2");
  EXPECT_EQ(damaged_row(), 2U);
}

}  // namespace
}  // namespace chepiao::journal
