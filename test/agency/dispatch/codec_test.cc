#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <set>

#include <gtest/gtest.h>

#include "agency/dispatch/codec.h"
#include "test/agency/dispatch/desk.h"

namespace chepiao {
namespace {

using namespace agency;

constexpr auto kAt = instant{milliseconds{1'790'000'000'123}};

accept_task full_wish() {
  return {.user = account_id{0x8000'0000'0000'0001},
          .request = test::request_number(11),
          .fingerprint = test::request_number(12),
          .type = task_type::issue_ticket,
          .target = {.offices = {test::office_called("BJP001"), test::office_called("SHH002")},
                     .terminals = {terminal_id{3}, terminal_id{400}},
                     .group = terminal_group{5}},
          .for_each = true,
          .choose_by = strategy::load_balance,
          .priority = 2,
          .share = 7,
          .pnr = locator::parse("KQ7F3M"),
          .fee = fine_units{5'000},
          .is_charged_always = true,
          .fare_most = fine_units{5'530'000},
          .deadline = kAt + seconds{60},
          .attempts_max = 4};
}

// Every kind of event with every field, and the least that there can be.
std::vector<record> every_kind() {
  using enum task_released::reason;
  auto const task = task_id{17};
  auto const terminal = terminal_id{3};
  auto const staff = account_id{9};
  return {
      {kAt,
       {terminal_put{terminal,
                     {test::office_called("BJP001"), terminal_group{5}, 0x5A, 3, 9, 20,
                      terminal_mode::quiet}},
        terminal_seen{terminal, true}, terminal_seen{terminal, false}}},
      {kAt + seconds{1},
       {funds_changed{{account_id{1}, change_funds::reason::deduction, fine_units{-77},
                       test::request_number(8), staff, task}},
        credit_set{{account_id{1}, fine_units{300}, staff}}}},
      {kAt + seconds{2},
       {task_accepted{task, full_wish(), std::nullopt, 2},
        task_accepted{task_id{18}, full_wish(), task, 0},
        task_assigned{task_id{18}, terminal, task_mode::execute, 12, 3'456, staff},
        task_ranked{task, 1, staff},
        task_taken{task_id{18}, terminal, lease_id{6}, task_mode::verify}, cancel_asked{task},
        task_released{task, wait_over, task_state::uncertain, kAt + seconds{9}},
        late_result{task, terminal, lease_id{5}, report_task::outcome::cannot_tell},
        late_result{task, terminal, std::nullopt, report_task::outcome::done},
        task_ended{task, task_state::done, terminal, locator::parse("ABCDEF"), 3, fine_units{5'000},
                   fine_units{4'980'000}, staff, account_id{1}},
        tasks_forgotten{kAt}}},
      {kAt + seconds{3},
       {task_accepted{}, task_assigned{}, task_released{}, task_taken{}, task_ended{},
        funds_changed{}}},
  };
}

std::filesystem::path golden_path() {
  return std::filesystem::path{CHEPIAO_SOURCE_DIR} / "test" / "golden" / "agency-v1";
}

std::vector<std::byte> golden() {
  auto file = std::ifstream{golden_path(), std::ios::binary};
  auto const text = std::string{std::istreambuf_iterator<char>{file}, {}};
  auto out = std::vector<std::byte>(text.size());
  std::ranges::transform(text, out.begin(), [](char c) { return std::byte(c); });
  return out;
}

TEST(agency_journal, version_1_decodes_for_ever) {
  EXPECT_EQ(decode(golden()), every_kind());
}

TEST(agency_journal, version_1_is_what_this_release_writes) {
  EXPECT_EQ(encode(every_kind()), golden());
}

TEST(agency_journal, knows_every_kind_of_event) {
  auto seen = std::set<std::size_t>{};
  for (auto const& each : every_kind()) {
    for (auto const& happened : each.events) {
      seen.insert(happened.index());
    }
  }
  EXPECT_EQ(seen.size(), std::variant_size_v<event>);
}

TEST(agency_journal, damage_is_refused_or_reads_as_other_events_never_as_less) {
  auto const whole = encode(every_kind());
  EXPECT_THROW(decode({}), corrupt_bytes);
  for (auto i = std::size_t{0}; i < whole.size(); ++i) {
    for (auto const bit : {0x01, 0x10, 0x80}) {
      auto damaged = whole;
      damaged[i] ^= std::byte(bit);
      try {
        EXPECT_EQ(encode(decode(damaged)), damaged);
      } catch (corrupt_bytes const&) {
      }
    }
  }
}

TEST(agency_journal, a_field_from_the_future_is_refused) {
  auto bytes = encode(every_kind());
  bytes.push_back(std::byte{0x78});  // field 15 of the batch
  bytes.push_back(std::byte{0x01});
  EXPECT_THROW(decode(bytes), corrupt_bytes);
}

TEST(agency_ids, are_read_strictly) {
  EXPECT_EQ(office_no::parse("BJP001")->text(), "BJP001");
  EXPECT_EQ(locator::parse("KQ7F3M")->text(), "KQ7F3M");
  for (auto const* const wrong : {"", "BJP01", "bjp001", "BJ0001", "BJP00A", "BJP0011"}) {
    EXPECT_FALSE(office_no::parse(wrong)) << wrong;
  }
  for (auto const* const wrong : {"", "KQ7F3", "7KQF3M", "KQ7f3M", "KQ7F3M "}) {
    EXPECT_FALSE(locator::parse_rail(wrong)) << wrong;
  }
  EXPECT_EQ(locator::parse("KQ7F3")->text(), "KQ7F3");
  EXPECT_EQ(locator::parse("7KQF3M")->text(), "7KQF3M");
  for (auto const* const wrong : {"", "KQ7F", "KQ7F3MM", "KQ7f3M", "KQ7F3 "}) {
    EXPECT_FALSE(locator::parse(wrong)) << wrong;
  }
}

}  // namespace
}  // namespace chepiao
