#include <future>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "platform/http_server/server.h"
#include "platform/text/form.h"
#include "test/server/api/shop.h"
#include "test/server/api/solved_work.h"

// Somebody's program orders over the 12306 wire, step by step, where programs are watched.

namespace chepiao::test::wire12306_orders_tests {
namespace {

namespace json = boost::json;
using fields = std::vector<std::pair<std::string, std::string>>;

// G1 to Cton, and from there D4 to Dton with two seats.
small_world world_with_change() {
  auto world = small_world{};
  world.add({.number = "G1",
             .stops = {"Aton", "Bton", "Cton"},
             .classes = {{.code = "second", .seats = 10}}});
  world.add({.number = "D4",
             .stops = {"Cton", "Dton"},
             .classes = {{.code = "second", .seats = 2}},
             .departs_s = 10 * 3600});
  world.finish();
  return world;
}

class wire_order : public testing::Test {
 protected:
  wire_order() {
    cookies["tk"] = token;
    ask("/otn/passengers/add", {{"passenger_name", "张三"},
                                {"passenger_id_type_code", "B"},
                                {"passenger_id_no", "E12345678"},
                                {"passenger_type", "1"}});
    who =
        text(ask("/otn/confirmPassenger/getPassengerDTOs"), "/data/normal_passengers/0/allEncStr");
  }
  http_client connect() {
    server.start();
    return http_client{server.port()};
  }
  http_response send(http_client& by, std::string const& target, fields const& form = {}) const {
    auto all = std::string{};
    for (auto const& [name, value] : cookies) {
      all += name + '=' + value + "; ";
    }
    return by.request("POST", target, to_form(form),
                      {{"Content-Type", "application/x-www-form-urlencoded"}, {"Cookie", all}});
  }
  http_response step(std::string const& target, fields const& form = {}) {
    auto answer = send(client, target, form);
    for (auto const& [name, value] : answer.headers) {
      if (name == "set-cookie") {
        auto const equals = value.find('=');
        cookies[value.substr(0, equals)] = value.substr(equals + 1, value.find(';') - equals - 1);
        auto const path = value.find("Path=") + std::string_view{"Path="}.size();
        paths[value.substr(0, equals)] = value.substr(path, value.find(';', path) - path);
      }
    }
    return answer;
  }
  json::value ask(std::string const& target, fields const& form = {}) {
    return parsed(step(target, form));
  }
  static std::string text(json::value const& in, std::string_view pointer) {
    auto failed = boost::system::error_code{};
    auto const* const found = in.find_pointer(pointer, failed);
    EXPECT_NE(found, nullptr) << pointer << json::serialize(in);
    return found == nullptr     ? ""
           : found->is_string() ? std::string{found->get_string()}
                                : json::serialize(*found);
  }
  static std::string between(std::string const& page, std::string_view begin) {
    auto const at = page.find(begin) + begin.size();
    return page.substr(at, page.find('\'', at) - at);
  }

  // Up to the last step: looks, chooses, and is told whether there is a picture to read.
  std::string choose_train() {
    auto const found = ask("/otn/leftTicket/queryG", {{"leftTicketDTO.train_date", "2026-11-23"},
                                                      {"leftTicketDTO.from_station", "Aton"},
                                                      {"leftTicketDTO.to_station", "Cton"}});
    auto const row = text(found, "/data/result/0");
    auto const secret = row.substr(0, row.find('|'));
    ask("/otn/leftTicket/submitOrderRequest", {{"secretStr", secret}});
    page = step("/otn/confirmPassenger/initDc").body;
    return text(ask("/otn/confirmPassenger/checkOrderInfo", {{"passengerTicketStr", ticket("O")}}),
                "/data/ifShowPassCode");
  }
  std::string ticket(std::string const& seat) const {
    return seat + ",0,1,张三,B,E1*,138*,N," + who;
  }
  fields last_form(std::string const& code) const {
    return {{"passengerTicketStr", ticket("O")},
            {"randCode", code},
            {"leftTicketStr", between(page, "'leftTicketStr':'")},
            {"REPEAT_SUBMIT_TOKEN", between(page, "globalRepeatSubmitToken = '")}};
  }
  std::size_t orders() {
    auto api = world.connect();
    return parsed(api.get("/api/v1/orders", as(token))).at("orders").as_array().size();
  }

  shop world{shop::generous(), world_with_change(), guard_rules{}};
  std::string token = world.sign_up("buyer");
  http::server server{{.port = 0}, world.wire12306(), {}};
  http_client client = connect();
  std::map<std::string, std::string> cookies;
  std::map<std::string, std::string> paths;  // of each that was set
  std::string who;
  std::string page;
};

constexpr auto kLast = "/otn/confirmPassenger/confirmSingleForQueue";

// As all known clients do it: none of them shows the picture.
TEST_F(wire_order, right_after_signing_in_waits_and_is_made) {
  EXPECT_EQ(choose_train(), "Y");
  auto waiting = std::async(std::launch::async, [&] {
    auto other = http_client{server.port()};
    return send(other, kLast, last_form(""));
  });
  EXPECT_EQ(waiting.wait_for(std::chrono::milliseconds{50}), std::future_status::timeout);
  while (waiting.wait_for(std::chrono::milliseconds{5}) != std::future_status::ready) {
    world.advance(seconds{1});
  }
  EXPECT_EQ(text(parsed(waiting.get()), "/data/submitStatus"), "true");
  EXPECT_EQ(orders(), 1);
}

TEST_F(wire_order, is_made_at_once_for_who_answers) {
  EXPECT_EQ(choose_train(), "Y");
  auto const picture = step("/otn/passcodeNew/getPassCodeNew?module=passenger&rand=randp");
  EXPECT_EQ(picture.header("content-type"), "image/png");
  EXPECT_TRUE(picture.body.starts_with("\x89PNG"));
  auto const misread = ask(kLast, last_form("?????"));
  EXPECT_EQ(text(misread, "/data/submitStatus"), "false");
  EXPECT_TRUE(text(misread, "/data/errMsg").contains("验证"));
  EXPECT_EQ(orders(), 0);

  // Only people read the picture; work that a program can do stands in for it.
  auto api = world.connect();
  auto const answer = solved_work(api, as(token));
  auto const space = answer.find(' ');
  cookies["passcode"] = answer.substr(0, space);
  EXPECT_EQ(text(ask(kLast, last_form(answer.substr(space + 1))), "/data/submitStatus"), "true");
  EXPECT_EQ(orders(), 1);
}

TEST_F(wire_order, needs_no_picture_from_who_takes_their_time) {
  world.advance(seconds{60});
  EXPECT_EQ(choose_train(), "N");
  EXPECT_EQ(text(ask(kLast, last_form("")), "/data/submitStatus"), "true");
}

// Known clients go on for ever with whatever fails.
TEST_F(wire_order, whoever_asks_without_end_is_told_to_slow_down) {
  auto last = std::string{};
  for (auto i = 0; i < 130; ++i) {
    last = step("/otn/confirmPassenger/checkOrderInfo").body;
  }
  EXPECT_TRUE(last.contains("您的请求过于频繁")) << last;
  world.advance(seconds{1});
  EXPECT_FALSE(step("/otn/login/conf").body.contains("过于频繁"));
}

// A client sends each back to its path alone.
TEST_F(wire_order, cookies_have_the_paths_that_clients_know) {
  ask("/passport/web/login", {{"username", "buyer"}, {"password", "correct horse"}});
  ask("/otn/uamauthclient", {{"tk", token}});
  step("/otn/passcodeNew/getPassCodeNew");
  world.advance(seconds{60});
  choose_train();
  ASSERT_EQ(text(ask(kLast, last_form("")), "/data/submitStatus"), "true");
  ask("/otn/queryOrder/continuePayNoCompleteMyOrder", {{"sequence_no", cookies["placed"]}});

  auto const other = world.sign_up("other");
  world.advance(seconds{60});
  auto api = world.connect();
  ASSERT_EQ(api.post("/api/v1/orders",
                     order_body(departure(1), "Cton", "Dton", passenger(1) + "," + passenger(2)),
                     as(other, "all"))
                .status,
            201);
  auto const found = ask("/otn/leftTicket/queryG", {{"leftTicketDTO.train_date", "2026-11-23"},
                                                    {"leftTicketDTO.from_station", "Cton"},
                                                    {"leftTicketDTO.to_station", "Dton"}});
  auto const row = text(found, "/data/result/0");
  ask("/otn/afterNate/submitOrderRequest", {{"secretList", row.substr(0, row.find('|')) + "#O|"}});
  world.advance(seconds{60});
  ASSERT_EQ(text(ask("/otn/afterNate/confirmHB", {{"passengerInfo", "1#张三#B#E1*#" + who + ";"}}),
                 "/data/flag"),
            "true");

  auto const expected =
      std::map<std::string, std::string>{{"JSESSIONID", "/otn"}, {"_passport_session", "/passport"},
                                         {"awaited", "/otn"},    {"chosen", "/otn"},
                                         {"passcode", "/otn"},   {"paying", "/otn"},
                                         {"placed", "/otn"},     {"route", "/"},
                                         {"tk", "/otn"},         {"uamtk", "/passport"},
                                         {"waiting", "/otn"}};
  EXPECT_EQ(paths, expected);
}

TEST_F(wire_order, cannot_wait_for_itself_on_the_other_side) {
  auto api = world.connect();
  api.get("/api/v1/journeys?from=Aton&to=Cton&date=2026-11-23", as(token));
  auto headers = as(token, "one");
  headers.emplace_back("Challenge-Answer", std::string(64, '0'));
  EXPECT_EQ(text_at(api.post("/api/v1/orders", order_body(departure()), headers), "/code"),
            "challenge_failed");
}

class wire_order_with_change : public wire_order {
 protected:
  // As clients take its secret apart: 15 texts a train, the token of each at 13.
  json::value order_both() {
    auto const found = ask("/lcquery/queryG", {{"train_date", "2026-11-23"},
                                               {"from_station_telecode", "Aton"},
                                               {"to_station_telecode", "Dton"}});
    auto const secret =
        from_form("s=" + text(found, "/data/middleList/0/scretstr")).value().at("s");
    EXPECT_EQ(text(ask("/otn/lcQuery/submitOrderRequest",
                       {{"secretStr", secret}, {"tour_flag", "lc"}, {"train_date", "undefined"}}),
                   "/status"),
              "true");
    page = step("/otn/lcConfirmPassenger/initLc").body;
    EXPECT_EQ(text(ask("/otn/lcConfirmPassenger/checkOrderInfo",
                       {{"passengerTicketStr", ticket("")}, {"tour_flag", "lc"}}),
                   "/data/submitStatus"),
              "true");
    if (before_the_last_step) {
      before_the_last_step();
    }
    world.advance(seconds{60});
    return ask(
        "/otn/lcConfirmPassenger/confirmLCForQueue",
        {{"passengerTicketStr", ticket("")},
         {"oldPassengerStr", "G1,O,二等座,20261123,Aton,Cton#D4,O,二等座,20261123,Cton,Dton#"},
         {"choose_seats", "G1_*#D4_*#"},
         {"seatDetailType", "G1_*#D4_*#"},
         {"REPEAT_SUBMIT_TOKEN", between(page, "globalRepeatSubmitToken = '")}});
  }
  std::function<void()> before_the_last_step;
};

TEST_F(wire_order_with_change, is_one_order) {
  EXPECT_EQ(text(order_both(), "/data/submitStatus"), "true");
  auto const number =
      text(ask("/otn/confirmPassenger/queryOrderWaitTime", {{"tourFlag", "lc"}}), "/data/orderId");
  auto const unpaid = ask("/otn/queryOrder/queryMyOrderNoComplete");
  EXPECT_EQ(text(unpaid, "/data/orderDBList/0/sequence_no"), number);
  EXPECT_EQ(text(unpaid, "/data/orderDBList/0/tickets/0/stationTrainDTO/station_train_code"), "G1");
  EXPECT_EQ(text(unpaid, "/data/orderDBList/0/tickets/1/stationTrainDTO/station_train_code"), "D4");
}

TEST_F(wire_order_with_change, holds_nothing_when_the_second_train_is_full) {
  before_the_last_step = [this] {
    auto const other = world.sign_up("other");
    world.advance(seconds{60});
    auto api = world.connect();
    for (auto i = 0; i < 2; ++i) {
      EXPECT_EQ(api.post("/api/v1/orders", order_body(departure(1), "Cton", "Dton", passenger(i)),
                         as(other, std::to_string(i)))
                    .status,
                201);
    }
  };
  auto const refused = order_both();
  EXPECT_EQ(text(refused, "/data/submitStatus"), "false");
  EXPECT_EQ(text(refused, "/data/errMsg"), "余票不足！");
  EXPECT_EQ(orders(), 0);
}

}  // namespace
}  // namespace chepiao::test::wire12306_orders_tests
