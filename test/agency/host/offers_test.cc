#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/host/pnr_office.h"

namespace chepiao::test::host_offers_tests {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr auto kAdultAndSevenYearOld =
    "SS:G1/O/25NOV/BJPSHH/2^NM1张三1张小明^SSR FOID CR HK/PPE12345678/P1^"
    "SSR FOID CR HK/NI110101201905010018/P2^CT13800000000";

boost::json::value second_class_of(boost::json::value const& line) {
  for (auto const& each : line.at("classes").as_array()) {
    if (each.at("letter") == "O") return each;
  }
  return {};
}

TEST(host_offers, list_the_fares_and_extras_of_the_agency_channel) {
  auto office = pnr_office{};
  auto const listed = office.data("AV:BJPSHH/25NOV");
  auto const fares = second_class_of(listed.at_pointer("/lines/0")).at("fares");
  EXPECT_THAT(fields_of(fares, "product"), ElementsAre("standard", "trade"));
  EXPECT_THAT(fields_of(fares, "price"), ElementsAre("200.00", "160.00"));
  EXPECT_THAT(fields_of(fares, "free"), ElementsAre("4", "3"));
  EXPECT_THAT(fields_of(listed.at_pointer("/lines/0/extras"), "price"), ElementsAre("9.00"));
  EXPECT_THAT(serialize(listed.at("passenger_types")), HasSubstr("senior"));

  auto const text = office.type(host_desk::kWang, "FD:1").text;
  EXPECT_THAT(text, testing::AllOf(HasSubstr("160.00  FB:TRADE"), HasSubstr("SSR XTRA BIKE"),
                                   HasSubstr("SSR PTC  SENIOR       60%"),
                                   HasSubstr("SSR PTC  CHILD        50%")));
}

TEST(host_offers, tell_sold_out_from_late_and_cancelled) {
  auto office = pnr_office{};
  auto const first_line = [&] { return office.data("AV:BJPSHH/25NOV").at_pointer("/lines/0"); };
  office.ticketed();
  office.ticketed(
      "SS:G1/O/25NOV/BJPSHH/2^NM1王五1赵六^SSR FOID CR HK/PPE22345678/P1^"
      "SSR FOID CR HK/PPE22345679/P2^CT1");
  EXPECT_EQ(second_class_of(first_line()).at("free"), 0);
  EXPECT_EQ(first_line().at("status"), "on_time");

  office.operate(delay_departure{pnr_office::kG1, {{.stop = {}, .delay = seconds{1200}}}});
  EXPECT_EQ(first_line().at("status"), "delayed");
  EXPECT_EQ(first_line().at("delay_minutes"), 20);
  EXPECT_THAT(office.type(host_desk::kWang, "AV:BJPSHH/25NOV").text, HasSubstr("DELAYED"));

  office.operate(cancel_departure{pnr_office::kG1, {}});
  EXPECT_EQ(first_line().at("status"), "cancelled");
}

TEST(host_offers, sell_a_fare_a_type_and_an_extra_at_the_price_shown) {
  auto office = pnr_office{};
  office.data(std::string{pnr_office::kTwoOnG1} +
              "^FB:TRADE^SSR PTC CR HK/SENIOR/P2^SSR XTRA CR HK/BIKE/P1");
  EXPECT_EQ(office.data("PAT:A").at("total"), "265.00");
  auto const shown = office.data("RT" + office.ticketed("SFC:01"));
  EXPECT_EQ(office.balance(), "9735.00");
  EXPECT_EQ(shown.at_pointer("/journeys/0/product"), "trade");
  EXPECT_THAT(fields_of(shown.at_pointer("/journeys/0/extras"), "passenger"), ElementsAre("张三"));
  EXPECT_THAT(fields_of(shown.at("elements"), "text"),
              testing::IsSupersetOf({"李四 (SENIOR)", "SSR XTRA CR HK1 G1 BIKE/P1"}));
}

TEST(host_offers, refuse_what_is_not_sold) {
  auto office = pnr_office{};
  EXPECT_EQ(office.code("FB:TRADE"), "no_segment");
  office.data(pnr_office::kTwoOnG1);
  EXPECT_EQ(office.code("FB:GOLD"), "unknown_product");
  EXPECT_EQ(office.code("FB:TRADE/S2"), "element");
  EXPECT_EQ(office.code("SSR XTRA CR HK/PIANO/P1"), "unknown_product");
  EXPECT_EQ(office.code("SSR XTRA CR HK/BIKE"), "element");
  EXPECT_EQ(office.code("SSR PTC CR HK/ROBOT/P1"), "passenger_type");
  EXPECT_EQ(office.code("FB:ONLINE^@"), "product_not_offered");
  EXPECT_EQ(office.code("FB:TRADE^PROMO:NONE^@"), "unknown_promo_code");
  EXPECT_EQ(office.code("PROMO^SSR XTRA CR HK/BIKE/P1^SSR XTRA CR HK/BIKE/P2^@"), "extra_sold_out");
}

TEST(host_offers, charge_a_child_by_its_identity_number_unless_a_type_is_given) {
  auto office = pnr_office{};
  EXPECT_EQ(office.data(std::string{kAdultAndSevenYearOld} + "^PAT:A").at("total"), "300.00");
  EXPECT_EQ(office.data("SSR PTC CR HK/ADULT/P2^PAT:A").at("total"), "400.00");
  EXPECT_EQ(office.data(std::string{"IG^"} + kAdultAndSevenYearOld + "^@").at("total"), "300.00");
}

}  // namespace
}  // namespace chepiao::test::host_offers_tests
