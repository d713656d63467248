#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/reports/readers.h"
#include "test/server/api/agency_house.h"
#include "test/support/temporary_folder.h"

// Files of agencies' tasks and money, as they come over HTTP, read by programs of others.

namespace chepiao::test::agency_exports_tests {
namespace {

namespace json = boost::json;
using sheets::test::lines;
using testing::HasSubstr;

std::string const kOwn = "/api/v1/agency/exports/";
std::string const kForStaff = "/api/v1/admin/agency/exports/";
std::string const kThatDay =
    "from=2026-11-22&until=2026-11-22&lang=en";  // a manual_clock's first day

// "-1.0000" as the ledger counts; empty: nothing.
std::int64_t fine(std::string text) {
  std::erase(text, '.');
  return text.empty() ? 0 : std::stoll(text);
}

struct exports : testing::Test {
  exports() {
    have_done(R"({"status":"DONE","result":{"trains":[]}})");
    have_done(R"({"status":"FAILED"})");  // held, and given back
    h.told("POST", "/api/v1/admin/agency/members/wei/funds",
           R"({"kind":"deduction","amount":"-2.25","remark":"=1+1"})", h.chief);
    have_done(R"({"status":"DONE","result":{}})");
  }

  void have_done(std::string const& said) {
    h.post(h.program, "/api/query_av", kQuery);
    h.report(h.take(), said);
  }

  std::filesystem::path saved(std::string const& target, std::string const& token) {
    auto const got = h.ask("GET", target, "", token);
    EXPECT_EQ(got.status, 200) << target << got.body;
    auto const file = folder.path() / ("file-" + std::to_string(++files));
    std::ofstream{file, std::ios::binary} << got.body;
    return file;
  }

  // What the ledger says of everything that changed what wei has, oldest first.
  std::vector<std::int64_t> changes() {
    auto out = std::vector<std::int64_t>{};
    auto const told = h.told("GET", "/api/v1/agency/entries?limit=500", "", h.wei);
    for (auto const& each : told.at("entries").as_array()) {
      auto const is_theirs = [&](char const* end) {
        auto const fund = text(each.at(end));
        return fund == "cash" || fund == "held" ? 1 : 0;
      };
      if (auto const sign = is_theirs("to") - is_theirs("from"); sign != 0) {
        out.insert(out.begin(), sign * fine(text(each.at("amount"))));
      }
    }
    return out;
  }

  void expect_ledger(lines const& read) {
    auto const wanted = changes();
    ASSERT_EQ(wanted.size(), 4U);        // a recharge, two fees and a deduction
    ASSERT_EQ(read.size(), 2 + 4 + 1U);  // names, opening balance; sums
    auto balance = std::int64_t{0};
    for (auto i = std::size_t{0}; i < wanted.size(); ++i) {
      auto const& line = read[i + 2];
      balance += wanted[i];
      EXPECT_EQ(fine(line.at(3)) - fine(line.at(4)), wanted[i]) << i;
      EXPECT_EQ(fine(line.at(5)), balance) << i;
    }
    auto const me = h.told("GET", "/api/v1/agency/me", "", h.wei);
    EXPECT_EQ(read.back().at(3), "100.0000");
    EXPECT_EQ(read[5].at(5), text(me.at("balance")));
  }

  agency_house h{};
  temporary_folder folder;
  int files = 0;
};

TEST_F(exports, equal_the_ledger_whoever_reads_them) {
  expect_ledger(sheets::test::xlsx_lines(saved(kOwn + "statement?format=xlsx&" + kThatDay, h.wei)));
  expect_ledger(sheets::test::csv_lines(saved(kOwn + "statement?format=csv&" + kThatDay, h.wei)));
  expect_ledger(sheets::test::csv_lines(
      saved(kForStaff + "statement?user=wei&format=csv&" + kThatDay, h.chief)));
  auto const page =
      sheets::test::pdf_pages(saved(kOwn + "statement?format=pdf&" + kThatDay, h.wei)).at(0);
  for (auto const* const each : {"Statement · wei", "99.5000", "97.2500", "96.7500"}) {
    EXPECT_THAT(page, HasSubstr(each));
  }
}

TEST_F(exports, have_the_rows_of_the_list_with_the_same_query) {
  auto const tasks = sheets::test::xlsx_lines(
      saved(kOwn + "tasks?state=DONE&type=query_av&format=xlsx&lang=en", h.wei));
  auto const listed = h.told("GET", "/api/v1/tasks?state=DONE", "", h.wei).at("tasks").as_array();
  ASSERT_EQ(tasks.size(), 1 + listed.size() + 1);
  for (auto i = std::size_t{0}; i < listed.size(); ++i) {
    EXPECT_EQ(tasks[i + 1].at(0), text(listed[i].at("task_id")));
    EXPECT_EQ(tasks[i + 1].at(1), text(listed[i].at("request_id")));
    EXPECT_EQ(tasks[i + 1].at(10), text(listed[i].at("fee_paid")));
  }
  auto const funds =
      sheets::test::csv_lines(saved(kOwn + "funds?kind=deduction&format=csv&lang=en", h.wei));
  ASSERT_EQ(funds.size(), 3U);
  EXPECT_EQ(funds[1].at(4), "-2.2500");
  EXPECT_EQ(funds[1].at(7), "'=1+1");
  auto const figures =
      sheets::test::csv_lines(saved(kForStaff + "figures?by=outcome&format=csv&lang=en", h.chief));
  ASSERT_EQ(figures.size(), 4U);  // done, failed, sums
  EXPECT_EQ(figures[1].at(0), "DONE");
  EXPECT_EQ(figures[1].at(1), "2");
  auto const requests =
      sheets::test::csv_lines(saved(kOwn + "reconciliation?format=csv&" + kThatDay, h.wei));
  ASSERT_EQ(requests.size(), 4U);
  EXPECT_EQ(requests[1].at(3), "DONE");
  EXPECT_EQ(requests[2].at(4), "0.0000");
}

TEST_F(exports, name_states_and_terminals_after_the_codes) {
  h.post(h.program, "/api/cancel_passenger",
         R"({"pnr":"KQ7F3M","passengers":[{"name":"张三","idNo":"110101199001011237"}]})");
  auto const tasks = sheets::test::csv_lines(saved(kOwn + "tasks?format=csv", h.wei));
  EXPECT_EQ(tasks.at(1).at(3), "取消旅客");
  EXPECT_EQ(tasks.at(2).at(5), "DONE");
  EXPECT_EQ(tasks.at(2).at(7), h.terminal.name);
  EXPECT_EQ(tasks.at(2).at(14), "已完成");
  EXPECT_EQ(tasks.at(2).at(15), "BJP001/A1");
  EXPECT_THAT(h.ask("GET", kOwn + "figures?by=terminal,outcome&format=csv", "", h.wei).body,
              HasSubstr(",BJP001/A1,已完成,CNY\r\n"));
}

TEST_F(exports, all_take_a_first_and_a_last_day) {
  for (std::string const name : {"tasks", "funds", "figures", "statement", "reconciliation"}) {
    auto const file = [&](std::string const& days) {
      return h.ask("GET", kOwn + name + "?format=csv&" + days, "", h.wei);
    };
    auto const* const amount = name == "funds" ? "2.2500" : name == "figures" ? "1.0000" : "0.5000";
    EXPECT_THAT(file(kThatDay).body, HasSubstr(amount)) << name;
    auto const before = file("from=2026-11-20&until=2026-11-21");
    EXPECT_EQ(before.status, 200) << name;
    EXPECT_THAT(before.body, testing::Not(HasSubstr(amount))) << name;
    EXPECT_EQ(text_at(file("from=2026-11-22&until=2026-11-21"), "/field"), "until") << name;
    EXPECT_EQ(text_at(file("from=2026-02-30&until=2026-11-21"), "/field"), "from") << name;
  }
}

TEST_F(exports, and_statistics_show_refunds) {
  for (auto const* const body : {R"({"kind":"refund","amount":"0.2","remark":"x","task_id":"T1"})",
                                 R"({"kind":"refund","amount":"0.1","remark":"x"})"}) {
    h.told("POST", "/api/v1/admin/agency/members/wei/funds", body, h.chief);
  }
  EXPECT_EQ(h.told("GET", "/api/v1/agency/statistics?by=type", "", h.wei).at("refunds"),
            json::parse(R"([{"fee":"0.2000","fare":"0.0000","type":"query_av"},
                            {"fee":"0.1000","fare":"0.0000"}])"));
  EXPECT_EQ(text(h.told("GET", "/api/v1/agency/statistics", "", h.chief).at("refunds")), "[]");
  auto const file = sheets::test::csv_lines(saved(kOwn + "figures?by=type&format=csv", h.wei));
  ASSERT_EQ(file.size(), 4U);  // names, without a task, queries, sums
  EXPECT_EQ(file[2].at(12), "0.8000");
  EXPECT_EQ(file[3].at(10), "0.3000");
  EXPECT_EQ(file[3].at(12), "0.7000");
}

TEST_F(exports, are_files_that_leave_nothing_behind) {
  auto const got = h.ask("GET", kOwn + "tasks?format=xlsx", "", h.wei);
  EXPECT_EQ(got.header("content-type"),
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");
  EXPECT_EQ(got.header("content-disposition"), "attachment; filename=\"tasks.xlsx\"");
  EXPECT_EQ(got.header("cache-control"), "no-store");
  EXPECT_TRUE(std::filesystem::is_empty(h.world.folder() / "agency" / "exports"));
}

TEST_F(exports, say_what_is_wrong_with_a_question) {
  auto const status = [&](std::string const& target) {
    return h.ask("GET", kOwn + target, "", h.wei).status;
  };
  EXPECT_EQ(status("wishes?format=csv"), 404);
  EXPECT_EQ(status("tasks"), 422);
  EXPECT_EQ(status("tasks?format=doc"), 422);
  EXPECT_EQ(status("tasks?format=csv&lang=fr"), 422);
  EXPECT_EQ(status("statement?format=csv"), 422);
  EXPECT_EQ(status("statement?format=csv&from=2026-11-22&until=2026-11-21"), 422);
}

// Nobody gets in a file what they may not see on a page.
TEST_F(exports, tell_staff_no_more_than_pages_do) {
  auto const status = [&](std::string const& target, std::string const& token) {
    return h.ask("GET", kForStaff + target, "", token).status;
  };
  auto const finance = h.world.hire("finance", {.username = {}, .role = "finance"});
  auto const support = h.world.hire("support", {.username = {}, .role = "support"});
  EXPECT_EQ(status("funds?format=csv", finance), 200);
  EXPECT_EQ(status("tasks?format=csv", finance), 403);
  EXPECT_EQ(status("tasks?format=csv", support), 200);
  EXPECT_EQ(status("funds?format=csv", support), 403);
  EXPECT_EQ(status("statement?user=wei&format=csv&" + kThatDay, support), 403);
  auto const far = h.world.hire(
      "far", {.username = {}, .role = "administrator", .where = scope::parse("/other").value()});
  EXPECT_EQ(status("statement?user=wei&format=csv&" + kThatDay, far), 404);
  auto const nothing = sheets::test::csv_lines(saved(kForStaff + "tasks?format=csv&lang=en", far));
  EXPECT_EQ(nothing.size(), 2U);  // names and sums
}

}  // namespace
}  // namespace chepiao::test::agency_exports_tests
