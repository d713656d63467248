#include <map>
#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>
#include <openssl/evp.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "test/server/api/agency_house.h"

// Tasks of agencies, from the signed request to the callback, through real sockets.

namespace chepiao::test::agency_tests {
namespace {

namespace json = boost::json;

TEST(agencies, have_a_task_done_and_hear_of_it) {
  auto h = agency_house{};
  auto const with_callback =
      R"({"callbackUrl":"https://agency.example/cb?x=1",)" + kQuery.substr(1);
  auto const asked = h.post(h.program, "/api/query_av", with_callback, "20261120-000001");
  ASSERT_EQ(asked.status, 200) << asked.body;
  EXPECT_EQ(text_at(asked, "/code"), "0");
  EXPECT_EQ(text_at(asked, "/requestId"), "20261120-000001");
  EXPECT_EQ(text_at(asked, "/data/price"), "0.5000");
  auto const id = text_at(asked, "/taskId");

  auto const task = h.take();
  EXPECT_EQ(text(task.at("taskId")), id);
  EXPECT_EQ(text(task.at("type")), "query_av");
  EXPECT_EQ(text(task.at("mode")), "execute");
  EXPECT_EQ(task.at("params"), json::parse(kQuery));
  auto const running = h.post(h.program, "/api/task_status", R"({"task_id":")" + id + "\"}");
  EXPECT_EQ(text_at(running, "/data/status"), "执行中");
  h.report(task, R"({"status":"DONE","result":{"trains":["G1"]}})");

  auto const over = h.call(h.program, "GET", "/api/task_status?task_id=" + id, "");
  EXPECT_EQ(text_at(over, "/data/status"), "已完成") << over.body;
  EXPECT_EQ(text_at(over, "/data/result/trains/0"), "G1");
  EXPECT_EQ(text_at(over, "/data/terminalId"), h.terminal.name);
  EXPECT_EQ(text_at(over, "/data/officeNo"), "BJP001");

  auto const called = h.world.outside.next();
  ASSERT_TRUE(called);
  EXPECT_EQ(called->url, "https://agency.example/cb?x=1");
  auto const body = json::parse(called->body).as_object();
  EXPECT_EQ(text(body.at("requestId")), "20261120-000001");
  EXPECT_EQ(text(body.at("statusCode")), "DONE");
  EXPECT_EQ(text(body.at("code")), "0");
  EXPECT_EQ(body.at("result"), json::parse(R"({"trains":["G1"]})"));
}

// By the rules of https://www.standardwebhooks.com alone.
TEST(agencies, are_called_back_with_a_signature_that_anybody_can_check) {
  auto h = agency_house{};
  auto const body = R"({"callbackUrl":"https://agency.example/cb",)" + kQuery.substr(1);
  h.post(h.program, "/api/query_av", body);
  h.report(h.take(), R"({"status":"FAILED","result":{"code":"sold_out"},"error_message":"none"})");
  auto const called = h.world.outside.next();
  ASSERT_TRUE(called);
  auto said = std::map<std::string, std::string>{};
  for (auto const& [name, value] : called->headers) {
    said[name] = value;
  }
  auto const secret = h.webhook_secret.substr(std::string_view{"whsec_"}.size());
  auto key = std::string(secret.size(), '\0');
  auto const length = ::EVP_DecodeBlock(reinterpret_cast<unsigned char*>(key.data()),
                                        reinterpret_cast<unsigned char const*>(secret.data()),
                                        static_cast<int>(secret.size()));
  ASSERT_GT(length, 32);
  key.resize(32);  // base64 of 32 bytes is filled up
  auto const signed_text =
      said["webhook-id"] + "." + said["webhook-timestamp"] + "." + called->body;
  EXPECT_EQ(said["webhook-signature"], "v1," + base64_hmac(key, signed_text));
  EXPECT_EQ(text(json::parse(called->body).at("code")), "42202");
}

TEST(agencies, are_asked_once_for_each_request_id) {
  auto h = agency_house{};
  auto const first = h.post(h.program, "/api/book_pnr", kBooking, "20261120-000002");
  ASSERT_EQ(first.status, 200) << first.body;
  auto const again = h.post(h.program, "/api/book_pnr", kBooking, "20261120-000002");
  EXPECT_EQ(text_at(again, "/taskId"), text_at(first, "/taskId"));
  EXPECT_EQ(text_at(again, "/replayed"), "true");
  auto const other = h.post(h.program, "/api/query_av", kQuery, "20261120-000002");
  EXPECT_EQ(other.status, 409);
  EXPECT_EQ(text_at(other, "/code"), "40901");
  h.world.restart();
  auto const later = h.post(h.program, "/api/book_pnr", kBooking, "20261120-000002");
  EXPECT_EQ(text_at(later, "/taskId"), text_at(first, "/taskId")) << later.body;
}

// As code for WeChat Pay v2 does it, and by a client that reads an answer only with status 200.
TEST(agencies, take_parameters_that_are_signed) {
  auto h = agency_house{};
  auto const old = h.new_key("wei", R"({"name":"old","always_200":true})");
  auto const time = std::to_string(
      std::chrono::floor<std::chrono::seconds>(h.world.time.now()).time_since_epoch().count());
  auto const text = "api_key=" + old.name +
                    "&date=2026-11-25&from=BJP&requestId=20261120-000007&sign_type=HMAC-SHA256"
                    "&timestamp=" +
                    time + "&to=SHH&username=wei";
  auto const whole = text + "&key=" + old.secret;
  auto const sign =
      to_hex(hmac_sha256(std::as_bytes(std::span{old.secret}), std::as_bytes(std::span{whole})));
  auto const form = header_list{{"Content-Type", "application/x-www-form-urlencoded"}};
  auto const ask = [&](std::string const& signature) {
    return h.world.connect().request("POST", "/api/query_av", text + "&sign=" + signature, form);
  };
  auto const done = ask(sign);
  EXPECT_EQ(text_at(done, "/code"), "0") << done.body;
  auto const wrong = ask(std::string(64, '0'));
  EXPECT_EQ(wrong.status, 200);
  EXPECT_EQ(text_at(wrong, "/code"), "40101");
}

// Whoever tries keys out learns nothing.
TEST(agencies, tell_alike_whatever_is_wrong_with_key_or_signature) {
  auto h = agency_house{};
  auto const far = h.new_key("wei", R"({"name":"far","addresses":["192.0.2.0/24"]})");
  auto answers = std::set<std::string>{};
  for (auto const& by : {key{"ak_nobody", "x"}, key{h.program.name, "sk_wrong"}, far}) {
    auto const no = h.post(by, "/api/query_av", kQuery, "20261120-000003");
    EXPECT_EQ(no.status, 401) << no.body;
    answers.insert(no.body);
  }
  EXPECT_EQ(answers.size(), 1U);
  // The operator sees it.
  auto const log = h.told("GET", "/api/v1/admin/agency/calls?limit=3", "", h.chief);
  auto faults = std::set<std::string>{};
  for (auto const& each : log.at("calls").as_array()) {
    faults.emplace(each.at("fault").as_string());
  }
  EXPECT_EQ(faults, (std::set<std::string>{"unknown_key", "wrong_signature", "foreign_address"}));
}

TEST(agencies, say_by_number_why_not) {
  auto h = agency_house{};
  auto const code = [&](std::string const& path, std::string const& body) {
    return text_at(h.post(h.program, path, body), "/code");
  };
  EXPECT_EQ(code("/api/query_av", R"({"from":"BJP"})"), "40001");
  auto const no_text = h.post(h.program, "/api/query_av", kQuery, "\xFF\xFE-requestId");
  EXPECT_EQ(text_at(no_text, "/code"), "40001");
  EXPECT_EQ(code("/api/query_av", R"({"seat":"1",)" + kQuery.substr(1)), "40001");
  EXPECT_EQ(code("/api/query_av", R"({"office":"SHH002",)" + kQuery.substr(1)), "40302");
  EXPECT_EQ(code("/api/task_status", R"({"task_id":"T999"})"), "40401");
  EXPECT_EQ(code("/api/issue_ticket", R"({"pnr":"KQ7F3M","maxFare":"500"})"), "42201");
  EXPECT_EQ(code("/api/issue_ticket", R"({"pnr":"KQ7F3M"})"), "40001");  // at any price?
  EXPECT_EQ(code("/api/issue_ticket", R"({"pnr":"KQ7F3M","maxFare":"0.00"})"), "0");
  auto const admin = std::string{"/api/v1/admin/agency"};
  h.told("PUT", admin + "/members/wei", R"({"types":["query_av"]})", h.chief);
  EXPECT_EQ(code("/api/cancel_pnr", R"({"pnr":"KQ7F3M"})"), "40301");
  h.told("PUT", admin + "/settings/signing.requests_per_minute", R"({"value":"1"})", h.chief);
  EXPECT_EQ(code("/api/query_av", kQuery), "0");
  EXPECT_EQ(code("/api/query_av", kQuery), "42901");
  h.world.advance(std::chrono::minutes{1});
  EXPECT_EQ(code("/api/query_av", kQuery), "0");
}

// Else a price would tell strangers that there is such a booking.
TEST(agencies, hear_nothing_of_what_others_booked) {
  auto h = agency_house{};
  h.post(h.program, "/api/book_pnr", kBooking);
  h.report(h.take(), R"({"status":"DONE","pnr":"KQ7F3M","result":{"fare":"50.00"}})");
  auto const path = std::string{"/api/v1/task-quotes"};
  auto const order = std::string{R"({"type":"issue_ticket","params":{"pnr":"KQ7F3M"}})"};
  EXPECT_EQ(text(h.told("POST", path, order, h.wei).at("fare_most")), "50.0000");
  auto const lina = h.world.hire(
      "lina", {.username = {}, .role = "clerk", .where = scope::parse("/other").value()});
  auto const admin = std::string{"/api/v1/admin/agency"};
  h.told("PUT", admin + "/members/lina", R"({"scope":"/other","status":"active"})", h.chief);
  h.told("PUT", admin + "/offices/SHH002", R"({"name":"Other","scope":"/other","station":"SHH"})",
         h.chief);
  h.told("PUT", admin + "/offices/SHH002/users/lina", "{}", h.chief);
  EXPECT_EQ(h.ask("POST", path, order, lina).status, 422);
}

// A terminal that only looks finds the tickets of the first task, and takes them for its own.
TEST(agencies, pay_once_for_the_tickets_of_a_booking) {
  auto h = agency_house{};
  auto const balance = [&] {
    return text(h.told("GET", "/api/v1/agency/me", "", h.wei).at("balance"));
  };
  auto const order = std::string{R"({"pnr":"KQ7F3M","maxFare":"10"})"};
  auto const found = std::string{R"({"status":"DONE","tickets":1,"fare":"10","pnr":"KQ7F3M"})"};
  h.post(h.program, "/api/issue_ticket", order);
  h.report(h.take(), found);
  EXPECT_EQ(balance(), "89.5000");
  h.post(h.program, "/api/issue_ticket", order);
  auto const lost = R"({"task_id":")" + text(h.take().at("taskId")) + "\"}";  // the machine dies
  auto looked = false;
  for (auto i = 0; i < 50 && !looked; ++i) {
    auto const got = parsed(h.post(h.terminal, "/api/get_task", R"({"leases":[]})"));
    if (got.at("data").is_object()) {
      looked = true;
      EXPECT_EQ(text_at(h.post(h.program, "/api/task_status", lost), "/data/code"), "50402");
      EXPECT_EQ(text(got.at("data").at("mode")), "verify");
      h.report(got.at("data").as_object(), found);
    }
    h.world.advance(std::chrono::seconds{10});
  }
  EXPECT_TRUE(looked);
  EXPECT_EQ(text_at(h.post(h.program, "/api/task_status", lost), "/data/code"), "42204");
  EXPECT_EQ(balance(), "89.5000");
}

// Both are about to buy them. The answer to the second is lost; its terminal looks, as the one that
// works on it, and finds what the first has bought.
TEST(agencies, pay_once_for_tickets_that_two_tasks_want_at_the_same_time) {
  auto h = agency_house{};
  auto const made = h.told("POST", "/api/v1/admin/agency/terminals",
                           R"({"office":"BJP001","pid":"A2"})", h.chief);
  auto const second = h.enrol(text(made.at("terminal_id")));
  auto const take = [&](key const& by) {
    return parsed(h.post(by, "/api/get_task", "{}")).at("data");
  };
  auto const tell = [&](key const& by, json::value const& task) {
    auto said =
        json::parse(R"({"status":"DONE","tickets":1,"fare":"10","pnr":"KQ7F3M"})").as_object();
    said["task_id"] = task.at("taskId");
    said["leaseId"] = task.at("leaseId");
    EXPECT_EQ(text_at(h.post(by, "/api/report_result", json::serialize(said)), "/data/standing"),
              "counted");
    return text_at(h.post(h.program, "/api/task_status",
                          json::serialize(json::object{{"task_id", task.at("taskId")}})),
                   "/data/code");
  };
  take(h.terminal);  // both are there
  take(second);
  for (auto i = 0; i < 2; ++i) {
    h.post(h.program, "/api/issue_ticket", R"({"pnr":"KQ7F3M","maxFare":"10"})");
  }
  auto const one = take(h.terminal);
  auto const two = take(second);
  ASSERT_TRUE(one.is_object() && two.is_object());
  EXPECT_EQ(text(two.at("mode")), "execute");
  EXPECT_EQ(tell(h.terminal, one), "0");
  EXPECT_EQ(tell(second, two), "42204") << "ticketed already";
  EXPECT_EQ(text(h.told("GET", "/api/v1/agency/me", "", h.wei).at("balance")), "89.5000");
}

TEST(agencies, hear_that_nobody_is_there_to_begin) {
  auto h = agency_house{};
  auto const id = text_at(h.post(h.program, "/api/query_av", kQuery), "/taskId");
  auto const ask = [&] {
    return text_at(h.post(h.program, "/api/task_status", R"({"task_id":")" + id + "\"}"),
                   "/data/code");
  };
  EXPECT_EQ(ask(), "50301");
  h.take();
  EXPECT_EQ(ask(), "0");
}

// The same key with other wishes for how it is done is no repetition.
TEST(agencies, are_not_told_of_another_task_than_they_asked_for) {
  auto h = agency_house{};
  auto const publish = [&](std::string const& more) {
    return h.world.connect().post("/api/v1/tasks",
                                  R"({"type":"query_av","params":)" + kQuery + more + "}",
                                  as(h.wei, "the-same"));
  };
  auto const first = publish("");
  EXPECT_EQ(first.status, 201) << first.body;
  EXPECT_EQ(text_at(publish(R"(,"priority":3)"), "/task_id"), text_at(first, "/task_id"));
  EXPECT_EQ(publish(R"(,"priority":1)").status, 422);
  EXPECT_EQ(publish(R"(,"terminals":[")" + h.terminal.name + "\"]").status, 422);
}

TEST(agencies, need_the_permission_where_they_belong) {
  auto h = agency_house{};
  h.world.dismiss("wei");
  EXPECT_EQ(text_at(h.post(h.program, "/api/query_av", kQuery), "/code"), "40301");
}

TEST(terminals, get_only_their_own_tasks) {
  auto h = agency_house{};
  auto const made = h.told("POST", "/api/v1/admin/agency/terminals",
                           R"({"office":"BJP001","pid":"A2"})", h.chief);
  auto const second = h.enrol(std::string{made.at("terminal_id").as_string()});
  h.post(second, "/api/get_task", "{}");  // both are there
  EXPECT_EQ(text_at(h.post(h.terminal, "/api/get_task", "{}"), "/data"), "null");
  h.post(h.program, "/api/query_av", kQuery);
  auto const one = parsed(h.post(h.terminal, "/api/get_task", R"({"max":4})"));
  auto const two = parsed(h.post(second, "/api/get_task", R"({"max":4})"));
  EXPECT_EQ(
      one.at("data").at("tasks").as_array().size() + two.at("data").at("tasks").as_array().size(),
      1U);
}

TEST(terminals, report_under_their_lease_only) {
  auto h = agency_house{};
  h.post(h.program, "/api/query_av", kQuery);
  auto const task = h.take();
  auto said = json::object{{"task_id", task.at("taskId")}, {"status", "DONE"}, {"result", "x"}};
  auto const late = h.post(h.terminal, "/api/report_result", json::serialize(said));
  EXPECT_EQ(text_at(late, "/data/standing"), "late") << late.body;
  said["leaseId"] = task.at("leaseId");
  auto const now = h.post(h.terminal, "/api/report_result", json::serialize(said));
  EXPECT_EQ(text_at(now, "/data/standing"), "counted");
  auto const again = h.post(h.terminal, "/api/report_result", json::serialize(said));
  EXPECT_EQ(text_at(again, "/data/standing"), "repeated");
  auto const by_program = h.post(h.program, "/api/report_result", json::serialize(said));
  EXPECT_EQ(by_program.status, 401);
}

TEST(terminals, send_long_results_in_parts) {
  auto h = agency_house{};
  h.post(h.program, "/api/query_av", kQuery);
  auto const task = h.take();
  auto const target = "/api/v1/agent/tasks/" + std::string{task.at("taskId").as_string()} +
                      "/result?lease=" + std::string{task.at("leaseId").as_string()};
  auto const parts = std::array{std::string(200'000, 'a'), std::string(100'000, 'b')};
  auto sent = std::size_t{0};
  for (auto const& part : parts) {
    auto const there =
        h.call(h.terminal, "PUT",
               target + "&offset=" + std::to_string(sent) + "&sha256=" + hex_sha256(part), part);
    sent += part.size();
    EXPECT_EQ(text_at(there, "/data/bytes"), std::to_string(sent)) << there.body;
  }
  h.report(task, R"({"status":"DONE","upload":{"bytes":300000,"sha256":")" +
                     hex_sha256(parts[0] + parts[1]) + "\"}}");
  auto const over = h.post(h.program, "/api/task_status",
                           json::serialize(json::object{{"task_id", task.at("taskId")}}));
  EXPECT_EQ(text_at(over, "/data/resultBytes"), "300000");
}

TEST(terminals, say_what_they_are_and_show_their_screen) {
  auto h = agency_house{};
  auto const terms =
      h.post(h.terminal, "/api/v1/agent/register", R"({"version":"1.0.0","system":"Debian 12"})");
  EXPECT_EQ(text_at(terms, "/data/officeNo"), "BJP001") << terms.body;
  auto const own = "/api/v1/admin/agency/terminals/" + h.terminal.name;
  h.told("POST", own + "/screens", "", h.chief);
  auto const signals = h.post(h.terminal, "/api/get_task", "{}");
  EXPECT_EQ(text_at(signals, "/signals/screenshot"), "true") << signals.body;
  auto const beat = h.post(h.terminal, "/api/v1/agent/heartbeat",
                           R"({"cpu":12,"leases":[],"screen":{"kind":"text","body":"AV:\n1"}})");
  EXPECT_EQ(text_at(beat, "/signals/quiet"), "false") << beat.body;
  EXPECT_EQ(text(h.told("GET", own + "/screens", "", h.chief).at("screens").at(0).at("body")),
            "AV:\n1");
  auto const seen = h.told("GET", own, "", h.chief);
  EXPECT_EQ(text(seen.at("version")), "1.0.0");
  EXPECT_EQ(text(seen.at("cpu")), "12");
}

TEST(terminals, work_at_the_host_for_their_own_office) {
  auto h = agency_house{};
  auto const type = [&](std::string const& text) {
    return h.post(h.terminal, "/api/v1/agent/host/commands",
                  json::serialize(json::object{{"text", text}}));
  };
  auto const in = type("SI:BJP001");
  EXPECT_EQ(text_at(in, "/data/code"), "ok") << in.body;
  EXPECT_EQ(text_at(in, "/data/data/office"), "BJP001");
  h.told("PUT", "/api/v1/admin/agency/offices/SHH002", R"({"name":"Other","station":"SHH"})",
         h.chief);
  EXPECT_NE(text_at(type("SI:SHH002"), "/data/code"), "ok");
}

// A nonce is good for one call, also after a restart, which keeps nobody else waiting.
TEST(terminals, cannot_be_imitated_by_who_listens) {
  auto h = agency_house{};
  EXPECT_EQ(h.post(h.terminal, "/api/get_task", "{}", "nonce-once").status, 200);
  EXPECT_EQ(text_at(h.post(h.terminal, "/api/get_task", "{}", "nonce-once"), "/code"), "40901");
  h.world.restart();
  EXPECT_EQ(text_at(h.post(h.terminal, "/api/get_task", "{}", "nonce-once"), "/code"), "40901");
  EXPECT_EQ(h.post(h.terminal, "/api/get_task", "{}").status, 200);
}

}  // namespace
}  // namespace chepiao::test::agency_tests
