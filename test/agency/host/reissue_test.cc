#include <string>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "platform/base/await_result.h"
#include "sales/event/agency_payment.h"
#include "sales/orders/order_service.h"
#include "test/agency/host/pnr_office.h"

namespace chepiao::test::host_reissue_tests {
namespace {

using testing::ElementsAre;

TEST(host_reissue, quotes_and_then_charges_the_difference) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  EXPECT_EQ(office.data("RT" + pnr + "^SS:G1/M/26NOV/BJPSHH/2^TRI").at("to_pay"), "240.00");
  EXPECT_EQ(office.balance(), "9600.00");
  EXPECT_EQ(office.code("@"), "change_open");

  auto const done = office.data("TRI:D");
  EXPECT_EQ(office.balance(), "9360.00");
  EXPECT_EQ(done.at("total"), "640.00");
  EXPECT_THAT(fields_of(done.at("journeys"), "class"), ElementsAre("M"));
}

TEST(host_reissue, changes_only_the_named_passenger) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  auto const done = office.data("RT" + pnr + "^SS:G103/O/25NOV/BJPSHH/1^OI:P2^FB:TRADE^TRI:D");
  EXPECT_EQ(done.at("refund"), "40.00");
  EXPECT_THAT(fields_of(done.at("journeys"), "train"), ElementsAre("G1", "G103"));
  EXPECT_THAT(fields_of(done.at("tickets"), "name"), ElementsAre("张三", "李四", "李四"));
}

TEST(host_reissue, keeps_two_fares_apart_beside_an_infant) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed(
      "SS:G1/O/25NOV/BJPSHH/2^NM1张三^XN:IN/张小小INF/P1^NM1李四^SSR FOID CR HK/PPE12345678/P1^"
      "SSR FOID CR HK/PPE12345677/P2^SSR FOID CR HK/PPE12345679/P3^CT1");
  auto const done = office.data("RT" + pnr + "^SS:G1/O/25NOV/BJPSHH/1^OI:P1^FB:TRADE^TRI:D");
  ASSERT_THAT(fields_of(done.at("journeys"), "people"), ElementsAre("2", "1"));
  EXPECT_EQ(done.at_pointer("/journeys/1/product"), "trade");
}

TEST(host_reissue, finds_the_direction_by_its_stations_or_asks) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed(
      "SS:G1/O/25NOV/BJPNJH/1^SS:G1/O/27NOV/NJHSHH/1^NM1张三^SSR FOID CR HK/PPE12345678^CT1");
  auto const done = office.data("RT" + pnr + "^SS:G103/O/27NOV/NJHSHH/1^TRI:D");
  EXPECT_THAT(fields_of(done.at("journeys"), "train"), ElementsAre("G1", "G103"));

  auto const twice = office.ticketed(
      "SS:G1/O/25NOV/BJPSHH/1^SS:G1/O/27NOV/BJPSHH/1^NM1李四^SSR FOID CR HK/PPE12345679^CT1");
  EXPECT_EQ(office.code("RT" + twice + "^SS:G103/O/28NOV/BJPSHH/1^TRI"), "which_segment");
  EXPECT_EQ(office.code("OI:S3"), "element");
  EXPECT_THAT(fields_of(office.data("OI:S2^TRI:D").at("journeys"), "train"),
              ElementsAre("G1", "G103"));
}

TEST(host_reissue, is_done_once_under_a_key) {
  auto office = pnr_office{};
  auto const change = "RT" + office.ticketed() + "^SS:G1/M/26NOV/BJPSHH/2^TRI:D";
  auto const tickets = office.data(change, "k1").at("tickets");
  EXPECT_EQ(office.data("TRI:D", "k1").at("tickets"), tickets);
  office.restart();
  EXPECT_EQ(office.data("SI:BJP001^" + change, "k1").at("tickets"), tickets);
  EXPECT_EQ(office.balance(), "9360.00");
}

TEST(host_reissue, leaves_the_tickets_as_they_were_if_it_cannot_be_paid) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  office.pay_in(101, -950'000);
  EXPECT_EQ(office.code("RT" + pnr + "^SS:G1/M/26NOV/BJPSHH/2^TRI:D"), "insufficient_balance");
  EXPECT_THAT(fields_of(office.data("IG^RT" + pnr).at("tickets"), "status"),
              ElementsAre("OPEN FOR USE", "OPEN FOR USE"));
  EXPECT_EQ(office.data("TRFD:CN/" + pnr).at("refund"), "320.00");
}

TEST(host_reissue, adds_and_removes_an_extra) {
  auto office = pnr_office{};
  auto const added = office.data("RT" + office.ticketed() + "^SSR XTRA CR HK/BIKE/P2^TRI:D");
  EXPECT_EQ(added.at("to_pay"), "9.00");
  auto const texts = fields_of(added.at("elements"), "text");
  auto const element = std::ranges::find(texts, "SSR XTRA CR HK1 G1 BIKE/P2") - texts.begin() + 1;

  auto const removed = office.data("RT" + std::string{added.at("pnr").as_string()} + "^XE" +
                                   std::to_string(element) + "^TRI:D");
  EXPECT_EQ(removed.at("refund"), "7.20");
  EXPECT_TRUE(removed.at_pointer("/journeys/0/extras").as_array().empty());
}

TEST(host_reissue, is_not_hindered_by_the_offices_unpaid_pnrs) {
  auto world = world_with_products();
  world.limits.unpaid_orders_per_account_max = 1;
  auto office = pnr_office{std::move(world)};
  auto const pnr = office.ticketed();
  office.data("SS:G103/O/25NOV/BJPSHH/1^NM1王五^SSR FOID CR HK/PPE22345678^CT1^@");
  EXPECT_EQ(office.code("RT" + pnr + "^SS:G1/M/26NOV/BJPSHH/2^TRI:D"), "ok");
}

TEST(host_reissue, leaves_a_surcharge_to_its_payer_when_another_passenger_is_refunded) {
  auto office = pnr_office{};
  auto const held = office.data(std::string{pnr_office::kTwoOnG1} + "^@");
  auto const retrieve = "RT" + std::string{held.at("pnr").as_string()};
  auto const user = account_id{std::uint64_t{7} << 40U};
  ASSERT_TRUE(await_result<reply>([&](auto done) {
    sales::order_service{*office.sales, sales::order_source::host}.submit(
        pay_order{.order = parse_order_id(held.at("order_id").as_string()).value(),
                  .account = account_id{101},
                  .method = payment_method::counter,
                  .payment = agency_payment(user, agency_payment_kind::task, 1),
                  .staff = user},
        {.name = "task"}, std::move(done));
  }));
  office.advance(seconds{1});
  office.data(retrieve + "^SS:G1/M/25NOV/BJPSHH/1^OI:P1^TRI:D");
  EXPECT_EQ(office.balance(), "9880.00");

  EXPECT_EQ(office.data(retrieve + "^XEP2^@").at("refund"), "160.00");
  EXPECT_EQ(office.balance(), "9880.00");
  office.data(retrieve + "^XEP1^@");
  EXPECT_EQ(office.balance(), "10000.00");
}

TEST(host_reissue, needs_tickets_of_the_own_office) {
  auto office = pnr_office{};
  auto const held = office.data(std::string{pnr_office::kTwoOnG1} + "^RMK TJ AUTH SHH002^@");
  auto const retrieve = "RT" + std::string{held.at("pnr").as_string()};
  EXPECT_EQ(office.code(retrieve + "^SS:G103/O/25NOV/BJPSHH/2"), "booked");
  office.data("ETDZ:1");
  EXPECT_EQ(office.type(host_desk::kLi, "SI^" + retrieve + "^SS:G103/O/25NOV/BJPSHH/2").code,
            "authority");
}

}  // namespace
}  // namespace chepiao::test::host_reissue_tests
