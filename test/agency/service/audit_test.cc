#include "agency/service/audit.h"

#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include <gtest/gtest.h>

#include "agency/dispatch/codec.h"
#include "platform/base/bytes.h"
#include "platform/journal/memory_log.h"
#include "test/agency/dispatch/desk.h"

namespace chepiao::api::agency_audit_tests {
namespace {

using saved_state = std::vector<std::byte>;

// The records of an agency that has one task done every six hours.
std::vector<agency::record> history_of(std::uint64_t tasks, account_id user = account_id{1}) {
  constexpr auto kTerminal = agency::terminal_id{1};
  auto const office = chepiao::test::office_called("BJP001");
  auto desk = chepiao::test::agency_desk{};
  desk.ask(agency::set_credit{.user = user, .limit = agency::fine_units{1'000'000}}).value();
  desk.ask(agency::put_terminal{kTerminal, {.office = office}}).value();
  for (auto n = std::uint64_t{1}; n <= tasks; ++n) {
    auto task = agency::accept_task{.user = user, .request = chepiao::test::request_number(n)};
    task.target.offices = {office};
    task.fee = agency::fine_units{10};
    desk.ask(task).value();
    auto const taken = desk.told<agency::taken_tasks>(agency::take_tasks{kTerminal}).tasks.at(0);
    desk.ask(agency::report_task{kTerminal, taken.task, taken.lease}).value();
    desk.pass(std::chrono::hours{6});
  }
  return desk.history;
}

journal::memory_log log_of(std::span<agency::record const> records) {
  auto log = journal::memory_log{std::make_shared<journal::memory_disk>()};
  log.begin_epoch(chepiao::test::kAgencyMorning, "test");
  for (auto const& record : records) {
    log.append(record.at, 1, agency::encode(std::span{&record, 1}));
  }
  return log;
}

saved_state state_after(std::span<agency::record const> records) {
  auto log = log_of(records);
  auto state = saved_state{};
  EXPECT_EQ(resume_agency_audit(log, state), std::nullopt);
  return state;
}

TEST(agency_audit, resumed_at_every_row_equals_one_pass) {
  auto const history = history_of(10);
  auto log = log_of({});
  auto state = saved_state{};
  for (auto const& record : history) {
    log.append(record.at, 1, agency::encode(std::span{&record, 1}));
    ASSERT_EQ(resume_agency_audit(log, state), std::nullopt);
  }
  EXPECT_EQ(state, state_after(history));
}

TEST(agency_audit, keeps_no_finished_tasks) {
  EXPECT_EQ(state_after(history_of(200)).size(), state_after(history_of(20)).size());
}

TEST(agency_audit, needs_the_row_of_its_state) {
  auto const before = state_after(history_of(2));
  for (auto const& other : {history_of(1), history_of(3, account_id{2})}) {
    auto log = log_of(other);
    auto state = before;
    EXPECT_NE(resume_agency_audit(log, state), std::nullopt);
    EXPECT_EQ(state, before);
  }
}

TEST(agency_audit, reports_an_unreadable_row_after_its_state) {
  auto const history = history_of(1);
  auto state = state_after(history);
  auto log = log_of(history);
  log.append(log.end().at, 1, saved_state{std::byte{0xFF}});
  EXPECT_NE(resume_agency_audit(log, state), std::nullopt);
}

TEST(agency_audit, refuses_a_damaged_state) {
  auto const history = history_of(1);
  auto state = state_after(history);
  state.back() ^= std::byte{1};
  auto log = log_of(history);
  EXPECT_THROW(resume_agency_audit(log, state), corrupt_bytes);
}

}  // namespace
}  // namespace chepiao::api::agency_audit_tests
