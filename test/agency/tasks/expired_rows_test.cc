#include <chrono>
#include <string>

#include <gtest/gtest.h>

#include "test/agency/tasks/house.h"

namespace chepiao::bureau::test::expired_rows_tests {
namespace {

using outcome = agency::report_task::outcome;

class expired_agency_rows : public testing::Test {
 protected:
  expired_agency_rows() {
    home.recharge(kAlice, 1000);
    for (auto const id : {1U, 2U}) {
      home.add_terminal(id);
      EXPECT_TRUE(home.take(id));
    }
  }

  agency::task_id run_task(std::string request) {
    EXPECT_TRUE(home.take(1));
    auto const task = home.publish(home.wish(kAlice, std::move(request)));
    EXPECT_TRUE(home.report(1, home.take_one(1).lease, outcome::done));
    return task;
  }

  void delete_before(instant cutoff) {
    auto const ask = [&](auto done) {
      home->tasks().delete_expired({.cutoff = cutoff, .limit = 1}, std::move(done));
    };
    while (told_by<expiry_result>(ask).value().next) {
    }
  }

  house home;
};

TEST_F(expired_agency_rows, all_go_and_leave_balances_and_the_journal_intact) {
  auto all = home.wish(kAlice, "r-1");
  all.wish.for_each = true;
  all.wish.target.terminals = {agency::terminal_id{1}, agency::terminal_id{2}};
  auto const old = home.publish(all);
  for (auto const id : {1U, 2U}) {
    EXPECT_TRUE(home.report(id, home.take_one(id).lease, outcome::done));
  }
  home.wait_for_books();
  auto const balance = home->money().balance(kAlice).cash;
  auto db = home.folder.connect();
  db.execute(
      "INSERT INTO packed_sums VALUES (1, x'00');"
      "INSERT INTO terminal_pnrs VALUES (1, 1, 0, 'ABC123', 1, 1, 1);"
      "INSERT INTO task_remarks (task, at, staff, text) SELECT id, 1, 1, '' FROM tasks;"
      "INSERT INTO top_ups VALUES ('a', 1, 'alipay', 1, 1, 1, 1, '', 'CNY')");
  auto const has_rows = [&](std::string_view table) {
    return db.query_text(fmt::format("SELECT count(*) FROM {}", table)) != "0";
  };
  for (auto const table : tasks_store().expiring) {
    EXPECT_TRUE(has_rows(table)) << table;
  }

  home.wait(std::chrono::days{399});
  delete_before(home.time.now());
  EXPECT_TRUE(home->tasks().find(old)) << "it may say whose a PNR is";
  home.wait(std::chrono::days{2});
  delete_before(home.time.now());
  for (auto const table : tasks_store().expiring) {
    EXPECT_FALSE(has_rows(table)) << table;
  }

  home.close();
  home.open();
  EXPECT_EQ(home->money().balance(kAlice).cash, balance);
  EXPECT_GT(run_task("r-2"), old);
  home.close();
  home.options.rebuilds_books = true;
  home.open();
  EXPECT_EQ(home.state_of(old), agency::task_state::done);
}

TEST_F(expired_agency_rows, stay_while_their_task_is_open_or_younger) {
  auto const open = run_task("r-1");
  home.wait(std::chrono::days{10});
  auto const cutoff = home.time.now();
  auto const young = run_task("r-2");
  home.wait(std::chrono::days{500});
  home.wait_for_books();
  home.folder.connect().execute(
      fmt::format("UPDATE tasks SET ended_at = NULL WHERE id = {}", std::to_underlying(open)));
  delete_before(cutoff);
  for (auto const task : {open, young}) {
    EXPECT_TRUE(home->tasks().find(task));
    EXPECT_FALSE(home->tasks().timeline(task).empty());
    EXPECT_FALSE(home->money().entries_of(task).empty());
  }
}

}  // namespace
}  // namespace chepiao::bureau::test::expired_rows_tests
