#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "platform/crypto/hash.h"
#include "platform/text/hex.h"
#include "test/server/api/agency_house.h"

// What is set holds from the next request on, for everybody.

namespace chepiao::test::agency_settings_tests {
namespace {

namespace json = boost::json;

std::string const kAdmin = "/api/v1/admin/agency";

struct agency_settings : testing::Test {
  void set(std::string const& what, std::string const& value) {
    h.told("PUT", kAdmin + "/settings/" + what, R"({"value":")" + value + "\"}", h.chief);
  }
  void clear(std::string const& what) {
    h.told("DELETE", kAdmin + "/settings/" + what, "", h.chief);
  }
  json::object poll() { return parsed(h.post(h.terminal, "/api/get_task", "{}")).as_object(); }
  std::int64_t next_poll() { return poll().at("nextPollMs").as_int64(); }
  // What stands in wei's inbox, the newest first.
  std::vector<std::string> notices() {
    auto out = std::vector<std::string>{};
    auto const told = h.told("GET", "/api/v1/agency/notices", "", h.wei);
    for (auto const& each : told.at("notices").as_array()) {
      out.push_back(text(each.at("kind")));
    }
    return out;
  }
  agency_house h{};
};

TEST_F(agency_settings, say_how_often_terminals_ask) {
  EXPECT_GE(next_poll(), 3000);
  set("terminals.poll_interval", "500");
  EXPECT_GE(next_poll(), 500);
  EXPECT_LT(next_poll(), 1000);
  set("terminals.poll_interval?scope=/acme", "5000");
  EXPECT_GE(next_poll(), 5000) << "where the terminal belongs";
  clear("terminals.poll_interval?scope=/acme");
  EXPECT_LT(next_poll(), 1000);
}

TEST_F(agency_settings, of_leases_hold_for_the_next_one) {
  h.post(h.program, "/api/query_av", kQuery);
  set("leases.length", "100");
  auto const first = h.take();
  EXPECT_EQ(text(first.at("leaseSeconds")), "100");
  h.report(first, R"({"status":"DONE"})");
  clear("leases.length");
  h.post(h.program, "/api/query_av", kQuery);
  EXPECT_EQ(text(h.take().at("leaseSeconds")), "30");
  EXPECT_EQ(h.ask("PUT", kAdmin + "/settings/leases.length", R"({"value":"301"})", h.chief).status,
            422)
      << "no task may take longer";
}

TEST_F(agency_settings, say_when_a_terminal_is_offline) {
  auto const is_online = [&] {
    auto const path = kAdmin + "/terminals/" + h.terminal.name;
    return text(h.told("GET", path, "", h.chief).at("online"));
  };
  poll();
  set("terminals.silent_after", "60");
  h.world.advance(seconds{40});
  EXPECT_EQ(is_online(), "true");
  set("terminals.silent_after", "15");
  set("leases.taken_within", "20");  // answered after the dispatcher has looked around
  EXPECT_EQ(is_online(), "false");
}

TEST_F(agency_settings, of_signing_hold_for_the_next_call) {
  auto const sent = h.world.time.now();
  auto const ask = [&] {
    auto const time = std::to_string(std::chrono::floor<seconds>(sent).time_since_epoch().count());
    auto const text = "api_key=" + h.program.name +
                      "&date=2026-11-25&from=BJP&requestId=20261120-000042&sign_type=HMAC-SHA256"
                      "&timestamp=" +
                      time + "&to=SHH&username=wei";
    auto const whole = text + "&key=" + h.program.secret;
    auto const sign = to_hex(
        hmac_sha256(std::as_bytes(std::span{h.program.secret}), std::as_bytes(std::span{whole})));
    return text_at(
        h.world.connect().request("POST", "/api/query_av", text + "&sign=" + sign,
                                  {{"Content-Type", "application/x-www-form-urlencoded"}}),
        "/code");
  };
  h.world.advance(seconds{100});
  set("signing.window", "30");
  EXPECT_EQ(ask(), "40101");
  set("signing.window", "600");
  EXPECT_EQ(ask(), "0");
}

TEST_F(agency_settings, warn_users_whose_money_is_too_little_now) {
  EXPECT_TRUE(notices().empty());
  set("money.low_balance?scope=/other", "1000");
  EXPECT_TRUE(notices().empty());
  set("money.low_balance?scope=/acme", "100.0001");  // wei has 100
  EXPECT_EQ(notices(), std::vector<std::string>{"low_balance"});
}

TEST_F(agency_settings, end_of_a_grant_is_told_once) {
  auto const until = to_rfc3339_utc(h.world.time.now() + std::chrono::days{10});
  h.told("PUT", kAdmin + "/offices/BJP001/users/wei", R"({"until":")" + until + "\"}", h.chief);
  h.world.agencies().write_down();
  EXPECT_TRUE(notices().empty());
  h.world.advance(std::chrono::days{8});
  h.wei = h.world.sign_in("wei");
  for (auto i = 0; i < 2; ++i) {
    h.world.agencies().write_down();
    EXPECT_EQ(notices(), std::vector<std::string>{"office_ending"});
    h.world.restart();
  }
}

}  // namespace
}  // namespace chepiao::test::agency_settings_tests
