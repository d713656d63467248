#include "test/cli/agent/terminal_story.h"

// The operations at a real host.

namespace chepiao::test {
namespace {

namespace json = boost::json;

class operations : public testing::Test {
 protected:
  json::object const& did(std::string type, json::object params) {
    auto const id = story.server.publish(std::move(type), std::move(params));
    story.run();
    auto const& t = story.server.tasks.at(id);
    EXPECT_EQ(small_agency::task::state::over, t.is) << story.told;
    EXPECT_EQ(0, std::ranges::count(story.server.standings, "late")) << story.told;
    return t.report;
  }
  terminal_story story;
};

TEST_F(operations, query_tells_what_is_free) {
  auto const report = did("query_av", {{"from", "BJP"}, {"to", "SHH"}, {"date", "2026-11-25"}});
  EXPECT_EQ("DONE", report.at("status").as_string());
  EXPECT_EQ(2, report.at("result").at("lines").as_array().size());
}

TEST_F(operations, query_of_a_train_tells_of_that_one) {
  auto const report =
      did("query_av", {{"from", "BJP"}, {"to", "SHH"}, {"date", "2026-11-25"}, {"train", "G103"}});
  auto const& lines = report.at("result").at("lines").as_array();
  ASSERT_EQ(1, lines.size());
  EXPECT_EQ("G103", lines[0].at("train").as_string());
}

TEST_F(operations, booking_is_found_by_its_pnr) {
  auto params = terminal_story::journey("G1", "E10000001");
  params["passengers"].as_array().push_back(
      {{"name", "ZHANG/SAN"}, {"idNo", "11010519491231002X"}});
  auto const report = did("book_pnr", params);
  ASSERT_EQ("DONE", report.at("status").as_string()) << story.told;
  EXPECT_EQ(report.at("pnr"), report.at("result").at("pnr"));
  EXPECT_EQ((json::array{"张三", "ZHANG/SAN"}), report.at("result").at("names"));
  EXPECT_EQ(report.at("result").at("total"), report.at("result").at("fare"));
  EXPECT_EQ(2, story.seats_left("G1"));

  auto const seen = did("extract_pnr", {{"pnr", report.at("pnr")}});
  EXPECT_EQ("RESERVED", seen.at("result").at("status").as_string());
}

TEST_F(operations, ticket_is_paid_and_told) {
  auto const pnr = story.booked("E10000001");
  auto const report = did("issue_ticket", {{"pnr", pnr}, {"maxFare", "200.00"}});
  ASSERT_EQ("DONE", report.at("status").as_string()) << story.told;
  EXPECT_EQ(1, report.at("tickets").as_int64());
  EXPECT_EQ(report.at("result").at("total"), report.at("fare"));
  auto const numbers = did("extract_ticket_no", {{"pnr", pnr}});
  EXPECT_EQ(report.at("result").at("tickets").at(0).at("number"),
            numbers.at("result").at("tickets").at(0).at("number"));
}

TEST_F(operations, ticket_that_costs_more_is_not_bought) {
  auto const pnr = story.booked("E10000001");
  auto const before = story.balance();
  auto const report = did("issue_ticket", {{"pnr", pnr}, {"maxFare", "1.00"}});
  EXPECT_EQ("FAILED", report.at("status").as_string());
  EXPECT_EQ("price_changed", report.at("result").at("code").as_string());
  EXPECT_EQ(before, story.balance());
}

TEST_F(operations, ticket_of_somebody_else_is_not_taken_for_ours) {
  auto const pnr = story.booked("E10000001");
  did("issue_ticket", {{"pnr", pnr}});
  auto const report = did("issue_ticket", {{"pnr", pnr}});
  EXPECT_EQ("FAILED", report.at("status").as_string());
  EXPECT_EQ("already_ticketed", report.at("result").at("code").as_string());
}

TEST_F(operations, cancelled_booking_gives_its_seats_back) {
  auto const pnr = story.booked("E10000001");
  EXPECT_EQ(39, story.seats_left("G103"));
  EXPECT_EQ("DONE", did("cancel_pnr", {{"pnr", pnr}}).at("status").as_string());
  EXPECT_EQ(40, story.seats_left("G103"));
}

TEST_F(operations, one_of_two_passengers_stays_at_home) {
  auto params = terminal_story::journey("G103", "E10000001");
  params["passengers"].as_array().push_back(
      {{"name", "李四"}, {"idNo", "E10000002"}, {"idType", "PP"}});
  auto const pnr = did("book_pnr", params).at("pnr");
  did("issue_ticket", {{"pnr", pnr}});
  auto const report = did("cancel_passenger", {{"pnr", pnr}, {"passengers", {{{"name", "张三"}}}}});
  ASSERT_EQ("DONE", report.at("status").as_string()) << story.told;
  EXPECT_EQ((json::array{"李四"}), report.at("result").at("names"));
  EXPECT_EQ(39, story.seats_left("G103"));
  auto const again = did("cancel_passenger", {{"pnr", pnr}, {"passengers", {{{"name", "张三"}}}}});
  EXPECT_EQ("no_passenger", again.at("result").at("code").as_string());
}

TEST_F(operations, change_above_the_limit_only_reports_its_price) {
  auto const pnr = json::value(story.booked("E10000001"));
  did("issue_ticket", {{"pnr", pnr}});
  auto const refused = did("change_ticket", terminal_story::upgrade(pnr, "0.0000")).at("result");
  ASSERT_EQ("price_changed", refused.at("code").as_string()) << story.told;
  EXPECT_EQ(39, story.seats_left("G103"));

  auto const params = terminal_story::upgrade(pnr, std::string{refused.at("price").as_string()});
  auto const report = did("change_ticket", params);
  ASSERT_EQ("DONE", report.at("status").as_string()) << report;
  EXPECT_EQ(refused.at("price"), report.at("fare"));
  EXPECT_EQ(40, story.seats_left("G103"));
  EXPECT_EQ("ride_held", did("change_ticket", params).at("result").at("code").as_string());
}

TEST_F(operations, change_of_one_passenger_leaves_the_other) {
  auto booking = terminal_story::journey("G103", "E10000001");
  booking["passengers"].as_array().push_back(
      {{"name", "李四"}, {"idNo", "E10000002"}, {"idType", "PP"}});
  auto const pnr = did("book_pnr", booking).at("pnr");
  did("issue_ticket", {{"pnr", pnr}});
  auto params = terminal_story::upgrade(pnr, "500.00");
  params["passengers"] = {{{"name", "王五"}}};
  EXPECT_EQ("no_passenger", did("change_ticket", params).at("result").at("code").as_string());
  params["passengers"] = {{{"name", "李四"}}};
  EXPECT_EQ("DONE", did("change_ticket", params).at("status").as_string());
  EXPECT_EQ(39, story.seats_left("G103"));
  // That the other is on the train already is no proof for this one.
  params["passengers"] = {{{"name", "张三"}}};
  EXPECT_EQ("DONE", did("change_ticket", params).at("status").as_string());
  EXPECT_EQ(40, story.seats_left("G103"));
}

TEST_F(operations, infant_on_a_lap_takes_no_seat) {
  auto params = terminal_story::journey("G103", "E10000001");
  params["passengers"].as_array().push_back(
      {{"name", "LINFORD/TOM"}, {"idNo", "E10000002"}, {"idType", "PP"}, {"type", "INF"}});
  auto const report = did("book_pnr", params);
  ASSERT_EQ("DONE", report.at("status").as_string()) << report;
  EXPECT_EQ((json::array{"张三", "LINFORD/TOM"}), report.at("result").at("names"));
  EXPECT_EQ(39, story.seats_left("G103"));
}

TEST_F(operations, authorised_office_may_read_the_booking) {
  auto const pnr = story.booked("E10000001");
  auto const sees = [&] {
    story.desk.type(host_desk::kLi, "SI");
    return story.desk.type(host_desk::kLi, "RT" + pnr).code;
  };
  EXPECT_EQ("needs_authority", sees());
  EXPECT_EQ("DONE",
            did("authorize_pnr", {{"pnr", pnr}, {"office", "SHH002"}}).at("status").as_string());
  EXPECT_EQ("ok", sees());
}

TEST_F(operations, what_the_host_refuses_is_told) {
  auto params = terminal_story::journey("G1", "E10000001");
  params["class"] = "9";
  auto const report = did("book_pnr", params);
  EXPECT_EQ("FAILED", report.at("status").as_string());
  EXPECT_EQ("class", report.at("result").at("code").as_string());
  EXPECT_EQ("没有这个席别", report.at("error_message").as_string());
}

TEST_F(operations, nothing_that_a_task_says_is_a_command) {
  auto const pnr = story.booked("E10000001");
  auto const before = story.balance();
  for (auto const* contact : {"1^RT", "1|ETDZ:1", "1\nETDZ:1", "1＾ETDZ:1"}) {
    auto params = terminal_story::journey("G1", "E10000002");
    params["contact"] = std::string{contact} + pnr;
    auto const report = did("book_pnr", params);
    EXPECT_EQ("invalid_field", report.at("result").at("code").as_string()) << contact;
  }
  EXPECT_EQ(before, story.balance());
  EXPECT_EQ(4, story.seats_left("G1"));
}

}  // namespace
}  // namespace chepiao::test
