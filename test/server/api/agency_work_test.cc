#include <algorithm>
#include <string>

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include "test/server/api/agency_house.h"

// Where tasks are done and what comes of them: terminals, offices that are lent, news and results.

namespace chepiao::test::agency_work_tests {
namespace {

namespace json = boost::json;

std::string const kAdmin = "/api/v1/admin/agency";
std::string const kQueryOrder = R"({"type":"query_av","params":)" + kQuery + "}";

std::string from_base64(json::value const& told) {
  auto const coded = text(told);
  auto out = std::string(coded.size(), '\0');
  auto const length = ::EVP_DecodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                                        reinterpret_cast<unsigned char const*>(coded.data()),
                                        static_cast<int>(coded.size()));
  auto const filled_up = coded.ends_with("==") ? 2 : coded.ends_with("=") ? 1 : 0;
  out.resize(static_cast<std::size_t>(std::max(length - filled_up, 0)));
  return out;
}

struct work : testing::Test {
  std::string publish(std::string const& order = kQueryOrder) {
    return text(h.told("POST", "/api/v1/tasks", order, h.wei).at("task_id"));
  }
  key new_terminal(std::string const& office, std::string const& pid) {
    auto const body = json::serialize(json::object{{"office", office}, {"pid", pid}});
    return h.enrol(text(h.told("POST", kAdmin + "/terminals", body, h.chief).at("terminal_id")));
  }
  // An office of another agency, that wei may use.
  void lend_office() {
    h.told("PUT", kAdmin + "/offices/SHH002",
           R"({"name":"Other","scope":"/other","station":"SHH"})", h.chief);
    h.told("PUT", kAdmin + "/offices/SHH002/users/wei", "{}", h.chief);
  }
  std::string hire_for(std::string const& part) {
    return h.world.hire(
        part.substr(1),
        {.username = {}, .role = "administrator", .where = scope::parse(part).value()});
  }
  http_client listen(std::string const& path, std::string const& token) {
    auto out = h.world.connect();
    out.send("GET " + path + " HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + token + "\r\n\r\n");
    EXPECT_EQ(out.receive_head().status, 200);
    EXPECT_EQ(out.read_event().event, "reset");
    return out;
  }

  agency_house h{};
};

TEST_F(work, is_done_where_users_may_choose) {
  lend_office();
  auto const other = new_terminal("SHH002", "B1");
  h.told("PUT", kAdmin + "/terminals/" + other.name, R"({"name":"By the window","group":"vip"})",
         h.chief);
  h.post(h.terminal, "/api/get_task", "{}");
  auto const seen = h.told("GET", "/api/v1/terminals", "", h.wei).at("terminals").as_array();
  ASSERT_EQ(seen.size(), 2U);
  EXPECT_EQ(text(seen[0].at("terminal_id")), h.terminal.name);
  EXPECT_EQ(seen[0].at("online"), true);
  EXPECT_EQ(text(seen[1].at("name")), "By the window");
  EXPECT_EQ(seen[1].at("online"), false);
  auto const order = R"({"terminals":[")" + text(seen[0].at("terminal_id")) + R"("],)";
  EXPECT_EQ(h.ask("POST", "/api/v1/tasks", order + kQueryOrder.substr(1), h.wei).status, 201);

  auto const offices = h.told("GET", "/api/v1/offices", "", h.wei).at("offices").as_array();
  ASSERT_EQ(offices.size(), 2U);
  EXPECT_EQ(text(offices[0].at("office")), "BJP001");
  EXPECT_EQ(text(offices[0].at("online")), "1");
  EXPECT_EQ(text(offices[1].at("terminals")), "1");

  h.told("DELETE", kAdmin + "/offices/SHH002/users/wei", "", h.chief);
  h.told("PUT", kAdmin + "/terminals/" + h.terminal.name, R"({"mode":"disabled"})", h.chief);
  EXPECT_EQ(h.told("GET", "/api/v1/terminals", "", h.wei).at("terminals").as_array().size(), 0U);
  EXPECT_EQ(h.told("GET", "/api/v1/offices", "", h.wei).at("offices").as_array().size(), 1U);
}

TEST_F(work, at_a_lent_office_is_seen_by_who_administers_it) {
  lend_office();
  auto const lender = hire_for("/other");
  publish();
  h.report(h.take(), R"({"status":"DONE","result":{}})");
  h.terminal = new_terminal("SHH002", "B1");
  auto const there =
      publish(R"({"type":"query_av","params":{"office":"SHH002",)" + kQuery.substr(1) + "}");
  h.report(h.take(), R"({"status":"DONE","result":{}})");

  auto const seen = h.told("GET", kAdmin + "/tasks", "", lender).at("tasks").as_array();
  ASSERT_EQ(seen.size(), 1U);
  EXPECT_EQ(text(seen[0].at("task_id")), there);
  auto const done = [&](std::string const& query, std::string const& token) {
    auto const rows = h.told("GET", kAdmin + "/statistics?" + query, "", token).at("rows");
    return rows.as_array().empty() ? "0" : text(rows.at(0).at("tasks"));
  };
  EXPECT_EQ(done("", lender), "1");
  EXPECT_EQ(done("", h.chief), "2");
  EXPECT_EQ(done("office=SHH002", h.chief), "1");
  EXPECT_EQ(done("office=BJP001", lender), "0");
  EXPECT_EQ(done("terminal=" + h.terminal.name, h.chief), "1");
  EXPECT_EQ(done("terminal=999", h.chief), "0");
  EXPECT_EQ(h.ask("GET", kAdmin + "/statistics?office=here", "", h.chief).status, 422);
  EXPECT_EQ(h.ask("GET", kAdmin + "/statistics?terminal=x", "", h.chief).status, 422);
}

TEST_F(work, is_heard_of_by_users_and_staff_of_that_part) {
  auto const office = std::string{R"({"name":"Other","scope":"/other","station":"SHH"})"};
  h.told("PUT", kAdmin + "/offices/SHH002", office, h.chief);
  auto mine = listen("/api/v1/agency/events", h.wei);
  auto near = listen(kAdmin + "/events", hire_for("/acme"));
  auto far = listen(kAdmin + "/events", hire_for("/other"));
  h.post(h.terminal, "/api/get_task", "{}");  // it is online from now on
  for (auto* const each : {&mine, &near}) {
    auto const event = each->read_event();
    EXPECT_EQ(event.event, "terminal");
    EXPECT_EQ(text(json::parse(event.data).at("terminal_id")), h.terminal.name);
  }
  auto const id = publish();
  auto const event = near.read_event();
  EXPECT_EQ(event.event, "task");
  EXPECT_EQ(text(json::parse(event.data).at("task_id")), id);
  auto const other = new_terminal("SHH002", "B1");
  EXPECT_EQ(text(json::parse(far.read_event().data).at("terminal_id")), other.name);
}

TEST_F(work, brings_long_results_in_parts) {
  publish();
  auto const task = h.take();
  auto const id = text(task.at("taskId"));
  auto const whole = std::string(262'144, 'a') + std::string(40'000, '\xFE');
  for (auto at = std::size_t{0}; at < whole.size(); at += 262'144) {
    auto const part = whole.substr(at, 262'144);
    h.call(h.terminal, "PUT",
           "/api/v1/agent/tasks/" + id + "/result?lease=" + text(task.at("leaseId")) +
               "&offset=" + std::to_string(at) + "&sha256=" + hex_sha256(part),
           part);
  }
  h.report(task,
           R"({"status":"DONE","upload":{"bytes":302144,"sha256":")" + hex_sha256(whole) + "\"}}");
  EXPECT_TRUE(h.told("GET", "/api/v1/tasks/" + id, "", h.wei).at("result").is_null());

  auto const by_page = [&](std::string const& path, std::string const& token) {
    return [&h = h, path, token](std::string const& offset) {
      return h.told("GET", path + "/result?offset=" + offset, "", token);
    };
  };
  auto const by_program = [&](std::string const& offset) {
    auto const body = json::serialize(json::object{{"task_id", id}, {"offset", offset}});
    return parsed(h.post(h.program, "/api/task_status", body)).at("data");
  };
  auto const read = [&](auto const& ask) {
    auto out = std::string{};
    for (auto next = json::value("0"); !next.is_null();) {
      auto const told = ask(text(next));
      EXPECT_EQ(text(told.at("bytes")), "302144");
      out += from_base64(told.at("part"));
      next = told.at("next");
    }
    return out == whole;
  };
  EXPECT_TRUE(read(by_page("/api/v1/tasks/" + id, h.wei)));
  EXPECT_TRUE(read(by_page(kAdmin + "/tasks/" + id, h.chief)));
  EXPECT_TRUE(read(by_program));
  EXPECT_EQ(h.ask("GET", "/api/v1/tasks/" + id + "/result", "", h.world.sign_up("lina")).status,
            404);
  auto const behind = h.told("GET", "/api/v1/tasks/" + id + "/result?offset=302144", "", h.wei);
  EXPECT_EQ(text(behind.at("part")), "");
}

// Whoever takes over somebody's page and makes a key of their own is found out.
TEST_F(work, with_keys_of_ones_own_stands_in_the_logbook) {
  auto const keys = std::string{"/api/v1/agency/keys"};
  auto const made = h.told("POST", keys, R"({"name":"erp"})", h.wei);
  auto const own = keys + "/" + text(made.at("key_id"));
  auto const renewed = h.told("POST", own + "/secret", R"({"which":"secret"})", h.wei);
  h.told("DELETE", own, "", h.wei);
  auto const log = h.ask("GET", "/api/v1/admin/logbook", "", h.chief).body;
  for (auto const& done : {"POST " + keys, "POST " + own + "/secret", "DELETE " + own}) {
    EXPECT_NE(log.find(done), std::string::npos) << done << log;
  }
  EXPECT_NE(log.find("\"wei\""), std::string::npos) << log;
  EXPECT_EQ(log.find(text(made.at("secret"))), std::string::npos);
  EXPECT_EQ(log.find(text(renewed.at("secret"))), std::string::npos);
}

}  // namespace
}  // namespace chepiao::test::agency_work_tests
