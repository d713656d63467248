#include <filesystem>
#include <stop_token>
#include <string>
#include <thread>

#include <gtest/gtest.h>

#include "platform/db/sql.h"
#include "platform/journal/backup.h"
#include "test/server/api/agency_house.h"
#include "test/server/api/contract.h"

// What users and administrators of agencies see and do on their pages.

namespace chepiao::test::agency_pages_tests {
namespace {

namespace json = boost::json;

std::string const kAdmin = "/api/v1/admin/agency";
std::string const kQueryOrder = R"({"type":"query_av","params":)" + kQuery + "}";

struct pages : testing::Test {
  std::string publish() {
    auto const made = h.told("POST", "/api/v1/tasks", kQueryOrder, h.wei);
    return std::string{made.at("task_id").as_string()};
  }
  // Checks the answer against the schema that the contract promises for it.
  json::value promised(std::string const& method,
                       std::string const& pattern,
                       std::string const& target,
                       std::string const& body,
                       std::string const& token) {
    auto const got = h.ask(method, target, body, token);
    EXPECT_LT(got.status, 300) << target << got.body;
    auto const& answer = operation_of(contract, method, pattern)
                             .at("responses")
                             .at(std::to_string(got.status))
                             .as_object();
    auto const& schema = answer.at("content").at("application/json").at("schema").as_object();
    EXPECT_EQ(difference(contract, schema, parsed(got)), "") << target << "\n" << got.body;
    return parsed(got);
  }

  agency_house h{};
  json::object contract = load_contract();
};

TEST_F(pages, show_a_task_with_all_that_happened_to_it) {
  auto const id = publish();
  h.report(h.take(), R"({"status":"DONE","result":{"trains":[]}})");
  auto const seen = promised("GET", "/api/v1/tasks/{id}", "/api/v1/tasks/" + id, "", h.wei);
  EXPECT_EQ(text(seen.at("state")), "DONE");
  EXPECT_EQ(text(seen.at("fee_paid")), "0.5000");
  EXPECT_EQ(seen.at("params"), json::parse(kQuery));
  EXPECT_EQ(seen.at("timeline").as_array().size(), 4U);  // accepted, assigned, taken, ended
  auto const done = promised("GET", "/api/v1/tasks", "/api/v1/tasks?state=DONE", "", h.wei);
  EXPECT_EQ(done.at("tasks").as_array().size(), 1U);
  EXPECT_EQ(h.told("GET", "/api/v1/tasks?state=FAILED", "", h.wei).at("tasks").as_array().size(),
            0U);
}

TEST_F(pages, tell_the_price_before) {
  auto const path = std::string{"/api/v1/task-quotes"};
  auto const cost = promised("POST", path, path, kQueryOrder, h.wei);
  EXPECT_EQ(text(cost.at("fee")), "0.5000");
  EXPECT_EQ(text(cost.at("balance")), "100.0000");
}

TEST_F(pages, tell_who_watches_that_a_terminal_is_silent) {
  h.post(h.terminal, "/api/get_task", "{}");
  h.told("PUT", kAdmin + "/terminals/" + h.terminal.name + "/watch", "", h.chief);
  h.world.advance(std::chrono::minutes{1});
  auto notices = json::array{};
  for (auto i = 0; i < 1000 && notices.empty(); ++i) {  // it is found out on another thread
    notices = h.told("GET", "/api/v1/agency/notices", "", h.chief).at("notices").as_array();
  }
  ASSERT_EQ(notices.size(), 1U);
  EXPECT_EQ(text(notices[0].at("kind")), "terminal_offline");
}

TEST_F(pages, let_users_type_at_the_host) {
  auto const path = std::string{"/api/v1/host/sessions/"};
  auto const in =
      promised("POST", path + "{name}/commands", path + "WEB/commands", R"({"text":"SI"})", h.wei);
  EXPECT_EQ(text(in.at("data").at("office")), "BJP001");
}

// Whoever types there can issue tickets, too.
TEST_F(pages, keep_from_the_host_who_may_not_do_all_of_it) {
  h.told("PUT", kAdmin + "/members/wei", R"({"types":["query_av"]})", h.chief);
  auto const in = h.told("POST", "/api/v1/host/sessions/WEB/commands", R"({"text":"SI"})", h.wei);
  EXPECT_EQ(text(in.at("code")), "office");
}

TEST_F(pages, know_groups_of_ones_own_offices_only) {
  auto const order = R"({"group":"vip",)" + kQueryOrder.substr(1);
  h.told("PUT", kAdmin + "/offices/SHH002", R"({"name":"Other","station":"SHH"})", h.chief);
  h.told("POST", kAdmin + "/terminals", R"({"office":"SHH002","pid":"B1","group":"vip"})", h.chief);
  EXPECT_EQ(h.ask("POST", "/api/v1/tasks", order, h.wei).status, 403);
  h.told("PUT", kAdmin + "/terminals/" + h.terminal.name, R"({"group":"vip"})", h.chief);
  EXPECT_EQ(h.ask("POST", "/api/v1/tasks", order, h.wei).status, 201);
}

TEST_F(pages, let_nobody_settle_their_own_task) {
  h.told("PUT", kAdmin + "/members/chief", R"({"status":"active","credit":"10"})", h.chief);
  h.told("PUT", kAdmin + "/offices/BJP001/users/chief", "{}", h.chief);
  auto const made = h.told("POST", "/api/v1/tasks", kQueryOrder, h.chief);
  auto const at = kAdmin + "/tasks/" + text(made.at("task_id")) + "/settle";
  EXPECT_EQ(h.ask("POST", at, R"({"verdict":"not_done","reason":"x"})", h.chief).status, 403);
}

TEST_F(pages, show_nobody_what_is_anothers) {
  auto const id = publish();
  auto const lina = h.world.sign_up("lina");
  EXPECT_EQ(h.ask("GET", "/api/v1/tasks/" + id, "", lina).status, 404);
  EXPECT_EQ(h.ask("POST", "/api/v1/tasks/" + id + "/cancel", "", lina).status, 404);
  EXPECT_EQ(h.ask("POST", "/api/v1/tasks", kQueryOrder, lina).status, 403);
}

TEST_F(pages, end_where_an_administrators_part_ends) {
  auto const id = publish();
  auto const near = h.world.hire(
      "near", {.username = {}, .role = "administrator", .where = scope::parse("/acme").value()});
  auto const far = h.world.hire(
      "far", {.username = {}, .role = "administrator", .where = scope::parse("/other").value()});
  EXPECT_EQ(h.told("GET", kAdmin + "/tasks", "", near).at("tasks").as_array().size(), 1U);
  EXPECT_EQ(h.told("GET", kAdmin + "/terminals", "", near).at("terminals").as_array().size(), 1U);
  for (auto const* const list :
       {"tasks", "terminals", "offices", "members", "prices", "funds", "callbacks", "calls"}) {
    EXPECT_EQ(h.told("GET", kAdmin + "/" + list, "", far).at(list).as_array().size(), 0U) << list;
  }
  EXPECT_EQ(h.ask("GET", kAdmin + "/tasks/" + id, "", far).status, 404);
  EXPECT_EQ(h.ask("PUT", kAdmin + "/members/wei", R"({"status":"disabled"})", far).status, 404);
  EXPECT_EQ(h.ask("PUT", kAdmin + "/offices/BJP001",
                  R"({"name":"Mine","station":"BJP","scope":"/other"})", far)
                .status,
            403);
  EXPECT_EQ(h.ask("PUT", kAdmin + "/terminals/" + h.terminal.name, R"({"slots":2})", far).status,
            404);
  EXPECT_EQ(h.ask("POST", kAdmin + "/members/wei/funds",
                  R"({"kind":"recharge","amount":"1","remark":"x"})", far)
                .status,
            404);
}

TEST_F(pages, let_staff_decide_what_no_terminal_could_tell) {
  auto const body = R"({"type":"book_pnr","params":)" + kBooking + "}";
  auto const made = h.told("POST", "/api/v1/tasks", body, h.wei);
  auto const at = kAdmin + "/tasks/" + std::string{made.at("task_id").as_string()};
  auto const state = [&] { return text(h.told("GET", at, "", h.chief).at("state")); };
  for (auto i = 0; i < 50 && state() != "MANUAL"; ++i) {  // a look is not taken at once
    auto const got = parsed(h.post(h.terminal, "/api/get_task", "{}"));
    if (got.at("data").is_object()) {
      h.report(got.at("data").as_object(), R"({"status":"UNKNOWN"})");
    }
    h.world.advance(std::chrono::seconds{10});
  }
  EXPECT_EQ(state(), "MANUAL");
  EXPECT_EQ(h.ask("POST", at + "/settle", R"({"verdict":"done"})", h.chief).status, 422);
  h.told("POST", at + "/settle", R"({"verdict":"not_done","reason":"asked the host"})", h.chief);
  auto const seen = h.told("GET", at, "", h.chief);
  EXPECT_EQ(text(seen.at("state")), "FAILED");
  EXPECT_EQ(text(seen.at("remarks").at(0).at("text")), "asked the host");
  auto const again = h.told("POST", at + "/retry", R"({"reason":"once more"})", h.chief);
  EXPECT_NE(again.at("task_id"), made.at("task_id"));
}

TEST_F(pages, keep_changes_in_the_logbook_without_secrets) {
  h.new_key("wei");
  auto const log = h.ask("GET", "/api/v1/admin/logbook", "", h.chief);
  EXPECT_NE(log.body.find("api config"), std::string::npos) << log.body;
  EXPECT_EQ(log.body.find("sk_"), std::string::npos);
  EXPECT_EQ(log.body.find("010-1"), std::string::npos) << "a contact";
}

TEST_F(pages, recharge_once_for_each_key_and_never_oneself) {
  auto const pay = [&](std::string const& name, std::string const& key,
                       std::string const& amount = "5") {
    return h.world.connect().post(
        kAdmin + "/members/" + name + "/funds",
        R"({"kind":"recharge","amount":")" + amount + R"(","remark":"cash"})", as(h.chief, key));
  };
  EXPECT_EQ(text_at(pay("wei", "second"), "/balance"), "105.0000");
  EXPECT_EQ(text_at(pay("wei", "second"), "/balance"), "105.0000");
  EXPECT_EQ(text_at(pay("wei", "second", "50"), "/code"), "idempotency_key_reused");
  h.told("PUT", kAdmin + "/members/chief", R"({"status":"active"})", h.chief);
  EXPECT_EQ(pay("chief", "third").status, 403);
  auto const seen = promised("GET", "/api/v1/agency/funds", "/api/v1/agency/funds", "", h.wei);
  EXPECT_EQ(seen.at("funds").as_array().size(), 2U);
  EXPECT_EQ(text(seen.at("funds").at(0).at("remark")), "cash");
}

TEST_F(pages, charge_for_a_failed_task_where_its_price_is_always_due) {
  h.told("POST", kAdmin + "/prices",
         R"({"type":"query_av","charged":"always","tiers":[{"from":0,"fee":"2"}]})", h.chief);
  h.post(h.program, "/api/query_av", R"({"from":"BJP","to":"SHH","date":"2026-11-25"})");
  h.report(h.take(), R"({"status":"FAILED"})");
  auto const entries = h.told("GET", "/api/v1/agency/entries", "", h.wei).at("entries");
  EXPECT_EQ(text(entries.at(0).at("to")), "revenue");
  EXPECT_EQ(text(entries.at(0).at("amount")), "2.0000");
}

TEST_F(pages, tell_the_owner_of_a_key_why_it_is_refused) {
  auto const far = h.new_key("wei", R"({"name":"far","addresses":["192.0.2.0/24"]})");
  auto const body = json::serialize(json::object{{"username", "wei"},
                                                 {"api_key", far.name},
                                                 {"requestId", "20261120-000009"},
                                                 {"sign_type", "HMAC-SHA256"},
                                                 {"timestamp", "1795300000"},
                                                 {"from", "BJP"},
                                                 {"sign", "00"}});
  auto const pasted = json::serialize(
      json::object{{"method", "POST"}, {"target", "/api/query_av"}, {"body", body}});
  auto const path = std::string{"/api/v1/agency/signature-checks"};
  auto const why = promised("POST", path, path, pasted, h.wei);
  EXPECT_EQ(text(why.at("fault").at("name")), "wrong_signature");
  EXPECT_TRUE(why.at("text").as_string().starts_with("api_key=" + far.name + "&from=BJP"));
  EXPECT_EQ(h.told("POST", path, pasted, h.world.sign_up("lina")).at("fault").at("name"),
            "unknown_key");
}

TEST_F(pages, publish_by_themselves_when_it_is_time) {
  auto const wish = R"({"name":"mornings","times":"0 8 * * *","task":)" + kQueryOrder + "}";
  auto const path = std::string{"/api/v1/agency/schedules"};
  auto const made = promised("POST", path, path, wish, h.wei);
  EXPECT_TRUE(made.at("next_at").is_string());
  auto const due = parse_rfc3339(text(made.at("next_at"))).value();
  h.world.advance(due - h.world.time.now());
  auto const wei = h.world.sign_in("wei");  // the old session is over
  auto tasks = json::array{};
  for (auto i = 0; i < 1000 && tasks.empty(); ++i) {  // it is published on another thread
    tasks = h.told("GET", "/api/v1/tasks?source=schedule", "", wei).at("tasks").as_array();
  }
  EXPECT_EQ(tasks.size(), 1U);
  h.told("DELETE", path + "/" + std::string{made.at("schedule_id").as_string()}, "", wei);
  EXPECT_EQ(h.told("GET", path, "", wei).at("schedules").as_array().size(), 0U);
}

TEST_F(pages, hear_of_news_at_once) {
  auto stream = h.world.connect();
  stream.send("GET /api/v1/agency/events HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + h.wei +
              "\r\n\r\n");
  EXPECT_EQ(stream.receive_head().status, 200);
  EXPECT_EQ(stream.read_event().event, "reset");
  auto const id = publish();
  auto event = stream.read_event();
  while (event.event != "task") {  // the money that is held may come first
    event = stream.read_event();
  }
  EXPECT_EQ(text(json::parse(event.data).at("task_id")), id);
}

TEST_F(pages, forget_who_erases_their_account) {
  publish();
  h.report(h.take(), R"({"status":"DONE","result":{}})");
  h.world.dismiss("wei");  // staff cannot leave
  h.told("POST", "/api/v1/me/erasure", R"({"username":"wei","password":"correct horse"})", h.wei);
  EXPECT_EQ(h.told("GET", kAdmin + "/members", "", h.chief).at("members").as_array().size(), 0U);
  EXPECT_EQ(h.post(h.program, "/api/query_av", kQuery).status, 401);
  auto const tasks = h.told("GET", kAdmin + "/tasks", "", h.chief).at("tasks").as_array();
  ASSERT_EQ(tasks.size(), 1U);  // accounts must add up
  auto const id = std::string{tasks[0].at("task_id").as_string()};
  EXPECT_TRUE(h.told("GET", kAdmin + "/tasks/" + id, "", h.chief).at("params").is_null());
}

TEST_F(pages, can_be_copied_while_everything_goes_on) {
  publish();
  auto const target = h.world.folder() / "copy";
  std::filesystem::create_directories(target);
  {
    auto const busy = std::jthread{[this](std::stop_token const& stop) {
      while (!stop.stop_requested()) {
        h.ask("POST", "/api/v1/tasks", kQueryOrder, h.wei);
      }
    }};
    h.world.agencies().backup_to(target);
  }
  for (auto const* const file : {"agency.db", "host.db", "agency/traces.db"}) {
    EXPECT_TRUE(std::filesystem::exists(target / file)) << file;
  }
  auto const end = journal::verify_copy(target / "agency");
  auto copy = sql::connection{target / "agency" / "bureau.db"};
  EXPECT_LE(std::stoull(copy.query_text("SELECT value FROM marks WHERE name = 'books'")), end.seq);
  EXPECT_EQ(copy.query_text("SELECT count(*) FROM tasks WHERE id NOT IN (SELECT task FROM papers)"),
            "0");
}

TEST_F(pages, are_copied_with_what_was_accepted_a_moment_before) {
  auto const target = h.world.folder() / "copy";
  std::filesystem::create_directories(target);
  for (auto i = 0; i < 3; ++i) {
    ASSERT_EQ(h.post(h.program, "/api/query_av", kQuery).status, 200);
  }
  h.world.agencies().backup_to(target);
  ASSERT_EQ(h.told("GET", "/api/v1/tasks", "", h.wei).at("tasks").as_array().size(), 3U);
  auto books = sql::connection{h.world.folder() / "agency" / "bureau.db",
                                  sql::connection::mode::read_only};
  EXPECT_EQ(books.query_text("SELECT value FROM marks WHERE name = 'books'"),
            std::to_string(journal::verify_copy(target / "agency").seq));
}

TEST_F(pages, keep_their_shape) {
  publish();
  auto const own = std::string{"/api/v1/agency"};
  for (auto const* const path : {"/me", "/keys", "/calls", "/funds", "/entries", "/callbacks",
                                 "/endpoints", "/schedules", "/notices", "/statistics"}) {
    promised("GET", own + path, own + path, "", h.wei);
  }
  for (auto const* const path : {"/api/v1/terminals", "/api/v1/offices"}) {
    promised("GET", path, path, "", h.wei);
  }
  promised("GET", "/api/v1/tasks/{id}/result", "/api/v1/tasks/T1/result", "", h.wei);
  promised("POST", "/api/v1/task-proposals", "/api/v1/task-proposals", R"({"text":"出票 KQ7F3M"})",
           h.wei);
  promised("GET", own + "/days", own + "/days?from=2026-11-01&until=2026-12-01", "", h.wei);
  for (auto const* const path : {"/tasks", "/terminals", "/offices", "/members", "/funds", "/calls",
                                 "/prices", "/settings", "/callbacks", "/statistics"}) {
    promised("GET", kAdmin + path, kAdmin + path, "", h.chief);
  }
  promised("GET", kAdmin + "/statistics", kAdmin + "/statistics?by=day,type,user,outcome", "",
           h.chief);
  promised("GET", kAdmin + "/terminals/{id}", kAdmin + "/terminals/" + h.terminal.name, "",
           h.chief);
  promised("GET", kAdmin + "/offices/{id}/users", kAdmin + "/offices/BJP001/users", "", h.chief);
  promised("GET", kAdmin + "/members/{name}/keys", kAdmin + "/members/wei/keys", "", h.chief);
  promised("PUT", kAdmin + "/settings/{name}", kAdmin + "/settings/tasks.deadline?scope=/acme",
           R"({"value":"120"})", h.chief);
}

}  // namespace
}  // namespace chepiao::test::agency_pages_tests
