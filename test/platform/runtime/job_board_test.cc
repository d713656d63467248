#include "platform/runtime/job_board.h"

#include <chrono>
#include <functional>
#include <future>
#include <stdexcept>
#include <vector>

#include <gtest/gtest.h>

#include "test/platform/cluster/serving_leader.h"
#include "test/support/manual_clock.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

// The clock begins at 06:26:40 in this zone.
instant midnight(instant now, int days) {
  constexpr auto kZone = std::chrono::hours{8};
  return std::chrono::floor<std::chrono::days>(now + kZone) + std::chrono::days{days} - kZone;
}

class job_board_at_work : public testing::Test {
 protected:
  job_board open() {
    return {{{.name = "sweep",
              .text_zh = "扫地",
              .text_en = "Sweeps",
              .at = std::chrono::hours{5},
              .work = [this] { return "swept " + std::to_string(++swept_); }},
             {.name = "fall",
              .text_zh = "摔跤",
              .text_en = "Falls",
              .at = std::chrono::hours{9},
              .work = []() -> std::string { throw std::runtime_error{"a stone"}; }}},
            folder_.path() / "jobs",
            files_,
            clock_,
            midnight};
  }
  void run_all(job_board& board) {
    while (board.run_next()) {
    }
  }

  test::temporary_folder folder_;
  system_io files_;
  test::manual_clock clock_;
  int swept_ = 0;
};

TEST_F(job_board_at_work, does_each_once_a_day_at_its_time) {
  auto board = open();
  run_all(board);  // what yesterday and this morning left undone
  EXPECT_EQ(swept_, 1);
  EXPECT_FALSE(board.run_next());
  EXPECT_EQ(board.list()[0].next, midnight(clock_.now(), 1) + std::chrono::hours{5});
  clock_.advance(std::chrono::hours{24 * 3});
  run_all(board);  // three days late, once
  EXPECT_EQ(swept_, 2);
}

TEST_F(job_board_at_work, does_not_wait_for_the_date_of_a_run_with_a_wrong_clock) {
  auto board = open();
  clock_.advance(std::chrono::days{30});
  run_all(board);
  clock_.advance(-std::chrono::days{30});
  run_all(board);
  EXPECT_EQ(swept_, 2);
}

TEST_F(job_board_at_work, remembers_over_restarts_what_was_done) {
  {
    auto board = open();
    run_all(board);
  }
  auto board = open();
  EXPECT_FALSE(board.run_next());
  EXPECT_EQ(board.list()[0].history.said, "swept 1");
  EXPECT_EQ(board.list()[1].history.outcome, job_outcome::failed);
  EXPECT_EQ(board.list()[1].history.said, "a stone");
}

TEST_F(job_board_at_work, leaves_out_what_is_paused_unless_asked) {
  auto board = open();
  ASSERT_TRUE(board.pause("sweep").has_value());
  run_all(board);
  EXPECT_EQ(swept_, 0);
  ASSERT_TRUE(board.ask_for("sweep").has_value());
  EXPECT_EQ(board.ask_for("sweep").error().code, refusal_code::job_running);
  run_all(board);
  EXPECT_EQ(swept_, 1);
  EXPECT_TRUE(open().list()[0].history.is_paused);
  ASSERT_TRUE(board.resume("sweep").has_value());
  EXPECT_EQ(board.ask_for("dance").error().code, refusal_code::unknown_job);
}

TEST_F(job_board_at_work, runs_a_job_once_more_that_failed_while_the_leader_paused) {
  auto const leader = test::serving_leader{};
  auto runs = 0;
  auto const work = [&]() -> std::string {
    ++runs;
    expire_lease_deadline();
    test::serving_leader::renew();
    throw std::runtime_error{"the database is away"};
  };
  auto board = job_board{{{.name = "fall", .text_zh = "", .text_en = "", .at = {}, .work = work}},
                         folder_.path() / "jobs",
                         files_,
                         clock_,
                         midnight};
  run_all(board);
  EXPECT_EQ(runs, 2);
}

class observed_io final : public io {
 public:
  std::optional<std::vector<std::byte>> read(std::filesystem::path const&, std::uint64_t) override {
    return std::nullopt;
  }
  void write_atomic(std::filesystem::path const&, std::span<std::byte const>) override {
    on_write();
  }
  std::vector<std::string> list(std::filesystem::path const&) override { return {}; }
  void remove(std::filesystem::path const&) override {}
  void create_folders(std::filesystem::path const&) override {}

  std::function<void()> on_write;
};

TEST_F(job_board_at_work, can_be_read_while_its_file_is_written) {
  auto files = observed_io{};
  auto const work = [] { return std::string{}; };
  auto board = job_board{{{.name = "sweep", .text_zh = "", .text_en = "", .at = {}, .work = work}},
                         "jobs",
                         files,
                         clock_,
                         midnight};
  auto reads = std::vector<std::future<std::vector<job_view>>>{};
  files.on_write = [&] {
    reads.push_back(std::async(std::launch::async, [&] { return board.list(); }));
    EXPECT_EQ(reads.back().wait_for(seconds{30}), std::future_status::ready);
  };
  ASSERT_TRUE(board.run_next());
  ASSERT_TRUE(board.pause("sweep").has_value());
  ASSERT_EQ(reads.size(), 2U);
  EXPECT_FALSE(reads[1].get()[0].history.is_paused);  // not before it is stored
  EXPECT_TRUE(board.list()[0].history.is_paused);
}

TEST_F(job_board_at_work, starts_afresh_when_its_file_is_damaged) {
  files_.write_atomic(folder_.path() / "jobs", std::as_bytes(std::span{"jobs", 4}));
  EXPECT_EQ(open().list()[0].history, job_history{});
}

}  // namespace
}  // namespace chepiao
