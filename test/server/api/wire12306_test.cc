#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "platform/http_server/server.h"
#include "test/server/api/shop.h"

// The 12306 wire as its clients read it. Whole purchases, over TLS: test/drill/wire12306.mjs.

namespace chepiao::test::wire12306_tests {
namespace {

namespace json = boost::json;

// G1 as everywhere, with places to stand; D2 at 10:00 with many seats; Z3, slow, with every kind of
// berth.
small_world wire_world() {
  auto world = small_world{};
  auto const stops = std::vector<std::string>{"Aton", "Bton", "Cton"};
  world.add({.number = "G1",
             .stops = stops,
             .classes = {{.code = "second", .seats = 10, .standing_percent = 20},
                         {.code = "first", .seats = 1}},
             .seats_per_row = 2});
  world.add({.number = "D2",
             .stops = stops,
             .classes = {{.code = "second", .seats = 100, .standing_percent = 20}},
             .departs_s = 10 * 3600});
  world.add({.number = "Z3",
             .stops = {"Aton", "Cton"},
             .classes = {{.code = "deluxe_soft_sleeper", .seats = 2},
                         {.code = "soft_sleeper", .seats = 4},
                         {.code = "hard_sleeper", .seats = 30},
                         {.code = "hard_seat", .seats = 5, .standing_percent = 20}},
             .departs_s = 23 * 3600,
             .segment_s = 10 * 3600});
  world.rates["first"] = 160'000;
  world.finish();
  for (auto& berths : world.schedule.formations.back().classes) {
    auto const is_hard = world.class_called("hard_sleeper") == berths.place_class;
    for (auto i = std::size_t{0}; is_hard && i < berths.seats.size(); ++i) {
      constexpr auto kLevels = std::to_array(
          {seat_position::lower_berth, seat_position::middle_berth, seat_position::upper_berth});
      berths.seats[i].position = kLevels.at(i % kLevels.size());
    }
  }
  return world;
}

// The newest day goes on sale at noon in Aton.
sale_limits wire_limits() {
  auto limits = shop::generous();
  limits.sale_times = {seconds{12 * 3600}};
  return limits;
}

class wire12306 : public testing::Test {
 protected:
  json::value ask(std::string const& target, std::string const& form = {}) {
    return parsed(post(target, form));
  }
  http_response post(std::string const& target, std::string const& form = {}) {
    return client.request(
        "POST", target, form,
        {{"Content-Type", "application/x-www-form-urlencoded"}, {"Cookie", cookies}});
  }
  static std::string question(std::string const& from = "Aton", std::int32_t days = 1) {
    return fmt::format(
        "/otn/leftTicket/queryG?leftTicketDTO.train_date={}&leftTicketDTO.from_station={}&"
        "leftTicketDTO.to_station=Cton&purpose_codes=ADULT",
        to_text(kToday + days), from);
  }
  std::vector<std::string> row(std::size_t n, std::int32_t days = 1) {
    auto const text = ask(question("Aton", days)).at("data").at("result").at(n).as_string();
    auto out = std::vector<std::string>{""};
    for (auto const c : std::string_view{text}) {
      if (c == '|') {
        out.emplace_back();
      } else {
        out.back() += c;
      }
    }
    return out;
  }
  http_client connect() {
    server.start();
    return http_client{server.port()};
  }
  void sign_in(std::string const& name) {
    token = world.sign_up(name);
    cookies = "tk=" + token + "; uamtk=" + token;
  }
  // Somebody whom the account knows, as orders name them.
  std::string traveller(char seat) {
    ask("/otn/passengers/add",
        "passenger_name=A%20B&passenger_id_type_code=B&passenger_id_no=PX000001&passenger_type=1");
    auto const known = ask("/otn/confirmPassenger/getPassengerDTOs");
    return seat + std::string{",0,1,A B,B,P*,,N,"} +
           std::string{known.at("data").at("normal_passengers").at(0).at("allEncStr").as_string()};
  }
  void choose(std::string const& secret) { cookies += "; chosen=" + secret; }

  shop world{wire_limits(), wire_world()};
  http::server server{{.port = 0}, world.wire12306(), {}};
  http_client client = connect();
  std::string token;
  std::string cookies = "JSESSIONID=none";
};

// Everything a parser finds by counting bars; the rest is empty.
TEST_F(wire12306, a_train_is_a_row_of_57_fields) {
  auto fields = row(0);
  ASSERT_EQ(fields.size(), 57U);
  EXPECT_EQ(fields[0], fields[12]);
  EXPECT_GE(fields[0].size(), 40U);
  fields[0] = fields[12] = "token";
  auto told = std::vector<std::pair<std::size_t, std::string>>{};
  for (auto i = std::size_t{0}; i < fields.size(); ++i) {
    if (!fields[i].empty()) {
      told.emplace_back(i, fields[i]);
    }
  }
  auto const expected =
      std::vector<std::pair<std::size_t, std::string>>{{0, "token"},
                                                       {1, "预订"},
                                                       {2, "000000000000"},
                                                       {3, "G1"},
                                                       {4, "Aton"},
                                                       {5, "Cton"},
                                                       {6, "Aton"},
                                                       {7, "Cton"},
                                                       {8, "08:00"},
                                                       {9, "09:02"},
                                                       {10, "01:02"},
                                                       {11, "Y"},
                                                       {12, "token"},
                                                       {13, "20261123"},
                                                       {14, "3"},
                                                       {15, "P2"},
                                                       {16, "01"},
                                                       {17, "03"},
                                                       {18, "1"},
                                                       {19, "0"},
                                                       {26, "2"},
                                                       {30, "10"},
                                                       {31, "1"},
                                                       {34, "O0M0W0"},
                                                       {35, "OMW"},
                                                       {36, "0"},
                                                       {37, "1"},
                                                       {39, "O002000010M003200001O002003002"},
                                                       {46, "0#0#0#0#0#z#0#z"},
                                                       {55, "202611091200"}};
  EXPECT_EQ(told, expected);
}

TEST_F(wire12306, every_kind_of_berth_has_its_field) {
  auto const z = row(2);
  EXPECT_EQ(z[3], "Z3");
  EXPECT_EQ((std::array{z[21], z[23], z[28], z[29], z[26], z[30]}),
            (std::array<std::string, 6>{"2", "4", "有", "5", "1", ""}));
  EXPECT_EQ(z[35], "6431W");
  EXPECT_EQ((std::array{z[8], z[9], z[10]}),
            (std::array<std::string, 3>{"23:00", "09:00", "10:00"}));
}

// One known client reads whatever else stands there as a number, and ends.
TEST_F(wire12306, seats_are_told_in_five_ways) {
  sign_in("buyer");
  auto shop_client = world.connect();
  EXPECT_EQ(row(1)[30], "有") << "21 and more";
  shop_client.post("/api/v1/orders", order_body(departure(), "Aton", "Cton", passenger(1), "first"),
                   as(token, "1"));
  EXPECT_EQ(row(0)[31], "无");
  EXPECT_EQ(row(0)[32], "") << "has none of it";
  EXPECT_EQ(row(0)[30], "10");
}

TEST_F(wire12306, says_when_a_day_goes_on_sale) {
  auto const fields = row(0, shop::generous().presale_days - 1);
  EXPECT_EQ(fields[1], "12点00分起售");
  EXPECT_EQ(fields[11], "IS_TIME_NOT_BUY");
  EXPECT_EQ(fields[30], "*");
  EXPECT_EQ(fields[37], "0");
  auto const late = ask(question("Aton", shop::generous().presale_days));
  EXPECT_EQ(json::serialize(late.at("status")), "false")
      << "no redirect: clients take it for a fault";
}

// Not one to wait for: clients would ask for it again and again.
TEST_F(wire12306, says_when_a_train_does_not_run) {
  auto const staff = world.hire("dispatcher");
  auto office = world.connect();
  ASSERT_EQ(
      office.post("/api/v1/admin/departures/" + departure() + "/cancel", "{}", as(staff)).status,
      200);
  ASSERT_EQ(office
                .post("/api/v1/admin/departures/" + departure(1) + "/shorten",
                      R"({"from":"Bton","to":"Cton"})", as(staff))
                .status,
            200);
  for (auto const n : {std::size_t{0}, std::size_t{1}}) {
    auto const fields = row(n);
    EXPECT_EQ((std::array{fields[1], fields[11], fields[19], fields[37]}),
              (std::array<std::string, 4>{"列车停运", "N", "1", "0"}))
        << fields[3];
    EXPECT_EQ(fields[30], "无");
  }
  EXPECT_EQ(row(2)[1], "预订");
}

TEST_F(wire12306, says_when_a_train_is_sold_out) {
  sign_in("buyer");
  auto shop_client = world.connect();
  for (auto i = 0; i < 13; ++i) {
    shop_client.post(
        "/api/v1/orders",
        order_body(departure(), "Aton", "Cton", passenger(i), i == 0 ? "first" : "second"),
        as(token, std::to_string(i)));
  }
  auto const fields = row(0);
  EXPECT_EQ(fields[30], "无");
  EXPECT_EQ(fields[1], "预订");
  EXPECT_EQ(fields[37], "1") << "one may wait";
  EXPECT_FALSE(fields[0].empty()) << "with what this needs";
}

// Clients compare without converting: "0" is not 0.
TEST_F(wire12306, scalars_have_the_types_that_clients_expect) {
  sign_in("buyer");
  struct expectation {
    std::string target;
    std::string form;
    std::string pointer;
    std::string value;  // as JSON
  };
  auto const secret = row(0)[0];
  auto const form = "secretStr=" + secret;
  auto const who = "passengerTicketStr=" + traveller('O');
  choose(secret);
  auto const all = std::vector<expectation>{
      {question(), "", "/messages", R"("")"},
      {question(), "", "/httpstatus", "200"},
      {question(), "", "/data/flag", R"("1")"},
      {question(), "", "/data/level", R"("0")"},
      {question(), "", "/data/map/Aton", R"("Aton")"},
      {"/passport/web/create-qr64", "appid=otn", "/result_code", R"("0")"},
      {"/passport/web/checkqr", "uuid=none&appid=otn", "/result_code", R"("3")"},
      {"/passport/web/auth/uamtk", "appid=otn", "/result_code", "0"},
      {"/passport/web/auth/uamtk", "appid=otn", "/apptk", "null"},
      {"/passport/web/checkLoginVerify", "", "/login_check_code", R"("0")"},
      {"/otn/uamauthclient", "tk=" + token, "/result_code", "0"},
      {"/otn/uamauthclient", "tk=" + token, "/username", R"("buyer")"},
      {"/otn/login/conf", "", "/data/is_login", R"("Y")"},
      {"/otn/login/conf", "", "/data/is_login_passCode", R"("N")"},
      {"/otn/login/checkUser", "_json_att=", "/data/flag", "true"},
      {"/otn/leftTicket/submitOrderRequest", form, "/data", R"("0")"},
      {"/otn/leftTicket/submitOrderRequest", form + "&undefined=", "/data", R"("N")"},
      {"/otn/leftTicket/submitOrderRequest", form, "/messages", "[]"},
      {"/otn/confirmPassenger/getPassengerDTOs", "", "/data/isExist", "true"},
      {"/otn/confirmPassenger/checkOrderInfo", who, "/data/ifShowPassCodeTime", R"("1")"},
      {"/otn/confirmPassenger/checkOrderInfo", who, "/data/submitStatus", "true"},
      {"/otn/confirmPassenger/checkOrderInfo", who, "/data/canChooseSeats", R"("Y")"},
      {"/otn/login/conf", "", "/data/name", R"("buyer")"},
      {"/otn/afterNate/getSuccessRate", "successSecret=" + secret + "%23O", "/data/flag/0/level",
       R"("1")"},
      {"/otn/confirmPassenger/getQueueCount", "seatType=O&leftTicket=" + secret, "/data/ticket",
       R"("10,2")"},
      {"/otn/confirmPassenger/getQueueCount", "seatType=O&leftTicket=" + secret, "/data/countT",
       R"("0")"},
      {"/otn/confirmPassenger/getQueueCount", "seatType=O&leftTicket=" + secret, "/data/op_2",
       R"("false")"},
      {"/otn/confirmPassenger/queryOrderWaitTime", "", "/data/waitTime", "-2"},
      {"/otn/confirmPassenger/queryOrderWaitTime", "", "/data/orderId", "null"},
      {"/otn/afterNate/chechFace", "secretList=" + secret + "%23O%7C", "/data/face_flag", "true"},
      {"/otn/afterNate/chechFace", "secretList=" + secret + "%23O%7C", "/data/face_check_code",
       R"("0")"},
      {"/otn/afterNate/submitOrderRequest", "secretList=" + secret + "%23O%7C", "/data/flag",
       "true"},
  };
  for (auto const& each : all) {
    auto const answer = ask(each.target, each.form);
    auto failed = std::error_code{};
    auto const* const found = answer.find_pointer(each.pointer, failed);
    ASSERT_NE(found, nullptr) << each.target << each.pointer << json::serialize(answer);
    EXPECT_EQ(json::serialize(*found), each.value) << each.target << ' ' << each.pointer;
  }
}

TEST_F(wire12306, pages_hold_what_clients_cut_out_of_them) {
  for (auto const& [path, text] : std::vector<std::pair<std::string, std::string>>{
           {"/otn/leftTicket/init", "\nvar CLeftTicketUrl = 'leftTicket/queryG';\n"},
           {"/otn/lcQuery/init", "\n var lc_search_url = '/lcquery/queryG';\n"},
           {"/index/", "./script/core/common/station_name_new_v1.js"},
           {"/otn/HttpZF/GetJS", R"(algID\x3dchepiao\x26)"}}) {
    auto const page = client.get(path);
    EXPECT_EQ(page.status, 200);
    EXPECT_NE(page.body.find(text), std::string::npos) << page.body;
  }
  EXPECT_TRUE(client.get("/otn/leftTicket/init")
                  .header("set-cookie")
                  .value_or("")
                  .ends_with("; Path=/otn; Secure; HttpOnly; SameSite=Strict"));
}

TEST_F(wire12306, who_is_not_signed_in_is_told_so) {
  auto const answer = ask("/otn/confirmPassenger/getPassengerDTOs");
  EXPECT_EQ(json::serialize(answer.at("status")), "false");
  EXPECT_EQ(answer.at("data").at("noLogin").as_string(), "true") << "a text";
  EXPECT_EQ(answer.at("messages").at(0).as_string(), "用户未登录");
  EXPECT_EQ(ask("/passport/web/auth/uamtk").at("result_code").as_int64(), 1);
  EXPECT_EQ(ask("/otn/login/conf").at("data").at("is_login").as_string(), "N");
}

TEST_F(wire12306, looks_at_an_order_before_it_says_that_all_is_well) {
  constexpr auto kCheck = "/otn/confirmPassenger/checkOrderInfo";
  choose(row(0)[0]);
  EXPECT_EQ(ask(kCheck, "passengerTicketStr=O,0,1,a,1,b,c,N,d").at("data").at("noLogin"), "true");
  sign_in("buyer");
  auto const who = traveller('O');
  EXPECT_EQ(ask(kCheck, "passengerTicketStr=" + who).at("messages").at(0),
            "车票信息已过期，请重新查询最新车票信息")
      << "no train was chosen";
  choose(row(2)[0]);
  auto const strange = ask(kCheck, "passengerTicketStr=3,0,1,a,1,b,c,N,d").at("data");
  EXPECT_EQ(strange.at("submitStatus"), false) << "nobody whom the account knows";

  auto const choices = [&](char seat) {
    auto const told = ask(kCheck, "passengerTicketStr=" + traveller(seat)).at("data");
    return std::array{std::string{told.at("canChooseSeats").as_string()},
                      std::string{told.at("choose_Seats").as_string()},
                      std::string{told.at("canChooseBeds").as_string()},
                      std::string{told.at("isCanChooseMid").as_string()}};
  };
  EXPECT_EQ(choices('3'), (std::array<std::string, 4>{"N", "", "Y", "Y"})) << "hard sleeper";
  EXPECT_EQ(choices('1'), (std::array<std::string, 4>{"Y", "1", "N", "N"}));
  EXPECT_EQ(ask("/otn/confirmPassenger/resultOrderForDcQueue",
                "orderSequence_no=0123456789abcdef0123456789abcdef")
                .at("data")
                .at("submitStatus"),
            false)
      << "no order of theirs";
}

// Who owns an account was never asked. Clients wait until the list has somebody, and say why.
TEST_F(wire12306, an_account_that_knows_nobody_is_told_where_to_name_somebody) {
  sign_in("buyer");
  auto const nobody = ask("/otn/confirmPassenger/getPassengerDTOs");
  EXPECT_EQ(nobody.at("status"), false);
  EXPECT_TRUE(std::string_view{nobody.at("messages").at(0).as_string()}.contains(
      "https://tickets.example.org/account"));
  auto page = world.connect();
  ASSERT_EQ(page.post("/api/v1/me/travellers", kWei, as(token)).status, 201);
  auto const known =
      ask("/otn/confirmPassenger/getPassengerDTOs").at("data").at("normal_passengers");
  ASSERT_EQ(known.as_array().size(), 1U);
  EXPECT_EQ(known.at(0).at("passenger_name"), "王伟");
  EXPECT_EQ(known.at(0).at("sex_code"), "F");
  EXPECT_EQ(known.at(0).at("born_date"), "1949-12-31 00:00:00");
  EXPECT_EQ(known.at(0).at("recordCount"), "1");
}

TEST_F(wire12306, tells_when_stations_begin_to_sell_and_how_long_changing_takes) {
  auto const times = ask("/index/otn/index12306/queryAllCacheSaleTime").at("data").as_array();
  ASSERT_EQ(times.size(), 3U);
  EXPECT_EQ(times[0].at("station_telecode"), "Aton");
  EXPECT_EQ(times[0].at("sale_time"), "1200");
  EXPECT_EQ(times[1].at("sale_time"), "0000");
  auto const form = std::string{"station_telecode=Bton&from_station_telecode=Bton"};
  EXPECT_EQ(ask("/index/otn/index12306/queryScSname", form).at("data").at(0), "Bton,Bton");
  EXPECT_EQ(ask("/index/otn/index12306/queryLCtime", form).at("data").at(0).at("relay_time"), "15");
}

TEST_F(wire12306, orders_are_told_page_by_page_and_by_their_days) {
  sign_in("buyer");
  auto shop_client = world.connect();
  for (auto i = 0; i < 3; ++i) {
    shop_client.post("/api/v1/orders", order_body(departure(1), "Aton", "Cton", passenger(i)),
                     as(token, std::to_string(i)));
  }
  auto const page = [&](std::string const& more) {
    return ask("/otn/queryOrder/queryMyOrder", "pageSize=2&" + more).at("data");
  };
  auto const first = page("pageIndex=0");
  EXPECT_EQ(first.at("order_total_number"), "3");
  EXPECT_EQ(first.at("OrderDTODataList").as_array().size(), 2U);
  auto const second = page("pageIndex=1").at("OrderDTODataList").as_array();
  ASSERT_EQ(second.size(), 1U);
  EXPECT_NE(second[0].at("sequence_no"), first.at("OrderDTODataList").at(1).at("sequence_no"));
  EXPECT_EQ(page("pageIndex=2").at("OrderDTODataList").as_array().size(), 0U);
  EXPECT_EQ(page("queryStartDate=2026-11-23").at("order_total_number"), "0") << "made today";
  EXPECT_EQ(page("queryType=2&queryStartDate=2026-11-23").at("order_total_number"), "3")
      << "travelled tomorrow";
  EXPECT_EQ(page("query_where=G").at("order_total_number"), "0") << "nothing is paid";
  EXPECT_EQ(page("sequeue_train_name=P%201").at("order_total_number"), "1");
}

TEST_F(wire12306, a_code_that_somebody_looks_at_is_scanned) {
  sign_in("buyer");
  auto const uuid = std::string{ask("/passport/web/create-qr64").at("uuid").as_string()};
  EXPECT_EQ(ask("/passport/web/checkqr", "uuid=" + uuid).at("result_code"), "0");
  auto phone = world.connect();
  auto const id = uuid.substr(0, uuid.find('.'));
  ASSERT_EQ(phone.get("/api/v1/device-sign-ins/" + id, as(token)).status, 200);
  EXPECT_EQ(ask("/passport/web/checkqr", "uuid=" + uuid).at("result_code"), "1");
}

// Clients take a page where they expect an answer for "signed in no longer".
TEST_F(wire12306, what_is_not_there_is_told_in_words) {
  auto const with = api::wire12306::settings{.site = "https://tickets.example.org"};
  auto other = http::server{{.port = 0}, world.wire12306(), api::wire12306::elsewhere(with)};
  other.start();
  auto visitor = http_client{other.port()};
  EXPECT_EQ(parsed(visitor.get("/otn/insurance/buy")).at("status"), false);
  EXPECT_EQ(parsed(visitor.get("/passport/web/unheard-of")).at("result_code"), 5);
  EXPECT_TRUE(visitor.get("/robots.txt").body.contains("https://tickets.example.org"));
}

class wire12306_set : public wire12306 {
 protected:
  void serve(api::wire12306::settings with) {
    with.site = "https://tickets.example.org";
    other_ = std::make_unique<http::server>(http::server_options{.port = 0}, world.wire12306(with),
                                            http::handler{});
    other_->start();
    client = http_client{other_->port()};
  }

 private:
  std::unique_ptr<http::server> other_;
};

TEST_F(wire12306_set, renames_its_query_as_12306_does) {
  serve({.letter = 'T'});
  EXPECT_TRUE(client.get("/otn/leftTicket/init").body.contains("'leftTicket/queryT';"));
  auto const hint = ask(question());  // queryG
  EXPECT_EQ(hint.at("status"), false);
  EXPECT_EQ(hint.at("c_url"), "leftTicket/queryT?");
  auto named = question();
  named.replace(named.find("queryG"), 6, "queryT");
  EXPECT_EQ(ask(named).at("status"), true);
  named.replace(named.find("queryT"), 6, "query");
  EXPECT_EQ(ask(named).at("status"), true) << "some never name one";
}

TEST_F(wire12306_set, speaks_one_dialect_to_all) {
  serve({.spoken = api::wire12306::dialect::of_2019});
  sign_in("buyer");
  auto const form = "secretStr=" + row(0)[0];
  EXPECT_EQ(ask("/otn/leftTicket/submitOrderRequest", form).at("data"), "N");
  serve({.spoken = api::wire12306::dialect::of_today});
  EXPECT_EQ(ask("/otn/leftTicket/submitOrderRequest", form + "&undefined=").at("data"), "0");
}

TEST_F(wire12306_set, has_clients_practise_messages) {
  serve({.check = api::wire12306::sign_in_check::message});
  world.sign_up("buyer");
  auto const login = [&](std::string const& code) {
    return ask("/passport/web/login",
               "username=buyer&password=correct%20horse&checkMode=0&randCode=" + code)
        .at("result_code");
  };
  EXPECT_EQ(ask("/passport/web/checkLoginVerify", "username=buyer").at("login_check_code"), "3");
  EXPECT_EQ(ask("/passport/web/getMessageCode", "username=buyer").at("result_code"), 11);
  auto const sent = ask("/passport/web/getMessageCode", "username=buyer&castNum=0123");
  ASSERT_EQ(sent.at("result_code"), 0);
  auto const text = std::string{sent.at("result_message").as_string()};
  auto const code = text.substr(text.size() - 6);
  EXPECT_EQ(login(""), 5);
  EXPECT_EQ(login(code == "000000" ? "000001" : "000000"), 5);
  EXPECT_EQ(login(code), 0);
  world.advance(std::chrono::minutes{21});
  EXPECT_EQ(login(code), 5) << "too old";
}

TEST_F(wire12306_set, has_clients_practise_sliders_and_pictures) {
  serve({.check = api::wire12306::sign_in_check::slider});
  world.sign_up("buyer");
  auto const login = [&](std::string const& more) {
    return ask("/passport/web/login", "username=buyer&password=correct%20horse" + more)
        .at("result_code");
  };
  EXPECT_EQ(ask("/passport/web/checkLoginVerify", "username=buyer").at("login_check_code"), "1");
  auto const moved = "&sessionId=s&sig=t&if_check_slide_passcode_token=" +
                     std::string{ask("/passport/web/slide-passcode", "username=buyer")
                                     .at("if_check_slide_passcode_token")
                                     .as_string()};
  EXPECT_EQ(login("&sessionId=s&sig=t"), 5);
  EXPECT_EQ(login(moved), 0);

  auto const picture = post("/passport/captcha/captcha-image64?callback=jQuery1_2");
  EXPECT_TRUE(picture.body.starts_with("/**/jQuery1_2({")) << picture.body;
  EXPECT_FALSE(post("/passport/captcha/captcha-image64?callback=a(1)").body.contains("a(1)"));
  constexpr auto kCheck = "/passport/captcha/captcha-check";
  EXPECT_EQ(ask(kCheck, "answer=39,45,112,43").at("result_code"), "4");
  EXPECT_EQ(ask(kCheck, "answer=39").at("result_code"), "5");
}

std::vector<std::string> words(std::string_view text) {
  auto out = std::vector<std::string>{""};
  for (auto const c : text) {
    if (c == ' ') {
      out.emplace_back();
    } else {
      out.back() += c;
    }
  }
  return out;
}

// Whatever a form says: an answer that clients can read, never a failure.
TEST_F(wire12306, no_form_is_too_strange) {
  sign_in("buyer");
  auto const secret = row(0)[0];
  auto const fields = words(
      "secretStr leftTicketStr leftTicket passengerTicketStr oldPassengerStr tk uuid username "
      "password train_no train_date from_station_no to_station_no seatType key_check_isChange "
      "REPEAT_SUBMIT_TOKEN choose_seats seatDetailType sequence_no reserve_no secretList "
      "successSecret plans passengerInfo jzParam realize_limit_time_diff passenger_type "
      "passenger_id_type_code passenger_name passenger_id_no leftTicketDTO.train_date "
      "leftTicketDTO.from_station leftTicketDTO.to_station from_station_telecode "
      "to_station_telecode middle_station");
  auto const values = words(
      " 0 -1 99999999999999999999 O B 1 3 120 Aton Bton Cton 000000000000 %27%7D%3B 2026-11-23 "
      "2026-02-30 2026-11-23%2306%2300 9999-99-99%2399%2399 @AAAAAAAAAAAAAAAAAAAAAA== "
      "0123456789abcdef0123456789abcdef O,0,1,a,1,b,c,N,d 1%23a%231%23b%23c%3B "
      "%E5%BC%A0%E4%B8%89 " +
      secret + ' ' + secret + "%23O%7C " + secret + ",O%23");
  auto for_bodies = values;  // no address may have these: the server refuses them before
  for_bodies.insert(for_bodies.end(), {"%00", "%FF%FE", "%", std::string(3'000, 'A')});
  auto chance = seeded_rng{7};
  auto const any = [&](auto const& list) { return list[chance.next_u64() % list.size()]; };
  for (auto const& route : world.wire12306()) {
    auto path = route.pattern;
    if (auto const at = path.find('{'); at != std::string::npos) {
      path = path.substr(0, at) + "queryG";
    }
    auto const is_get = route.method == "GET";
    for (auto i = 0; i < 40; ++i) {
      auto form = std::string{};
      for (auto n = 0; n < 8; ++n) {
        form += any(fields) + '=' + any(is_get ? values : for_bodies) + '&';
      }
      auto const answer =
          is_get ? client.get(path + '?' + form, {{"Cookie", cookies}}) : post(path, form);
      EXPECT_TRUE(answer.status == 200 || answer.status == 303) << answer.status << path << form;
      if (answer.header("content-type").value_or("").starts_with("application/json")) {
        parsed(answer);
      }
    }
  }
}

}  // namespace
}  // namespace chepiao::test::wire12306_tests
