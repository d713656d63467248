#include "platform/journal/recovery.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "platform/base/bytes.h"
#include "platform/crypto/hash.h"
#include "platform/journal/memory_log.h"
#include "samples.h"
#include "test/support/temporary_folder.h"

namespace chepiao::journal {
namespace {

// Rows 1 to 4, with a snapshot after each of the last three.
class snapshot_recovery : public ::testing::Test {
 protected:
  snapshot_recovery() {
    log_.begin_epoch(test::kStart, "test");
    for (auto number = 2U; number <= 4; ++number) {
      save(test::append_sample(log_, number));
    }
  }
  void save(position const& at) { snapshots_.write({.at = at, .state = state_}, 3); }
  snapshot_choice load_any() {
    return load_newest_snapshot(log_, snapshots_, [](snapshot const&) {});
  }

  std::vector<std::byte> const state_ = test::payload_of("state");
  test::temporary_folder folder_;
  system_io files_;
  snapshot_folder snapshots_{files_, folder_.path().string()};
  memory_log log_{std::make_shared<memory_disk>()};
};

TEST_F(snapshot_recovery, takes_the_newest) {
  auto const choice = load_any();
  EXPECT_EQ(choice.seq, 4U);
  EXPECT_TRUE(choice.notes.empty());
}

TEST_F(snapshot_recovery, skips_damaged_and_rejected_snapshots) {
  std::filesystem::resize_file(folder_.path() / "00000000000000000004.snap", 100);
  auto const choice = load_newest_snapshot(log_, snapshots_, [](snapshot const& s) {
    if (s.at.seq == 3) {
      throw corrupt_bytes{"unknown version"};
    }
  });
  EXPECT_EQ(choice.seq, 2U);
  ASSERT_EQ(choice.notes.size(), 2U);
  EXPECT_EQ(choice.notes[1], "snapshot 3 passed over: unknown version");
}

TEST_F(snapshot_recovery, stops_if_the_row_of_a_snapshot_differs_or_is_missing) {
  auto other = log_.end();
  other.hash[0] ^= std::byte{1};
  save(other);
  EXPECT_THROW(load_any(), corrupt_journal);
  other = log_.end();
  ++other.epoch;
  save(other);
  EXPECT_THROW(load_any(), corrupt_journal);
  other = log_.end();
  ++other.seq;
  save(other);
  EXPECT_THROW(load_any(), corrupt_journal);
}

TEST_F(snapshot_recovery, begins_no_earlier_than_the_log_and_refuses_a_clock_far_behind) {
  auto const end = log_.end().at;
  auto const limit = std::chrono::days{45};
  EXPECT_EQ(epoch_start_time(log_, end + seconds{1}, "it"), end + seconds{1});
  EXPECT_EQ(epoch_start_time(log_, end - limit, "it"), end);
  EXPECT_THROW(epoch_start_time(log_, end - limit - seconds{1}, "it"), std::runtime_error);
}

// A file that release 003bb6a wrote.
void expect_released_snapshot(std::string const& name, std::uint64_t seq, std::size_t state_size) {
  auto const path =
      std::filesystem::path{CHEPIAO_SOURCE_DIR} / "test/golden/snapshots-003bb6a" / name;
  auto bytes = system_io{}.read(path, 1U << 20U).value_or(std::vector<std::byte>{});
  auto const s = parse_snapshot(bytes);
  EXPECT_EQ(s.at.seq, seq);
  EXPECT_TRUE(std::ranges::equal(s.state, std::span{bytes}.last(state_size)));
  EXPECT_EQ(s.state_root, sha256_of(s.state));
  for (auto i = std::size_t{0}; i < bytes.size(); i += i < 200 ? 1 : 97) {
    bytes[i] ^= std::byte{0x10};
    EXPECT_THROW(parse_snapshot(bytes), corrupt_bytes) << i;
    bytes[i] ^= std::byte{0x10};
    EXPECT_THROW(parse_snapshot(std::span{bytes}.first(i)), corrupt_bytes) << i;
  }
}

TEST(released_snapshot, of_the_sales_journal_opens_unless_damaged) {
  expect_released_snapshot("sales.snap", 84, 8323);
}

TEST(released_snapshot, of_the_agency_journal_opens_unless_damaged) {
  expect_released_snapshot("agency.snap", 53, 3369);
}

}  // namespace
}  // namespace chepiao::journal
