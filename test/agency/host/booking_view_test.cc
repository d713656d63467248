#include <string>
#include <utility>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "identity/accounts/name_corrections.h"
#include "platform/base/await_result.h"
#include "test/agency/host/pnr_office.h"

namespace chepiao::test::host_booking_view_tests {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

TEST(host_pnr, shows_the_train_that_its_passengers_were_moved_to) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  auto const old_numbers = fields_of(office.data("RT" + pnr).at("tickets"), "number");
  office.operate(cancel_departure{pnr_office::kG1, {pnr_office::kG103}});

  auto const shown = office.data("RT" + pnr);
  EXPECT_EQ(shown.at("status"), "TICKETED");
  EXPECT_THAT(fields_of(shown.at("journeys"), "train"), ElementsAre("G103"));
  EXPECT_THAT(fields_of(shown.at("journeys"), "people"), ElementsAre("2"));
  EXPECT_THAT(fields_of(shown.at("tickets"), "status"),
              ElementsAre("OPEN FOR USE", "OPEN FOR USE", "EXCHANGED", "EXCHANGED"));
  auto const numbers = fields_of(shown.at("tickets"), "number");
  EXPECT_THAT(old_numbers, ElementsAre(numbers[2], numbers[3]));
  EXPECT_EQ(office.data("DETR:TN/" + numbers[0]).at_pointer("/tickets/0/train"), "G103");
  EXPECT_THAT(office.type(host_desk::kWang, "RT").text, Not(HasSubstr("CANCELLED")));
  EXPECT_EQ(office.data("RT:张三/G103/25NOV").at("pnr"), pnr.c_str());
}

TEST(host_pnr, refunds_moved_passengers_without_a_fee) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  office.operate(cancel_departure{pnr_office::kG1, {pnr_office::kG103}});

  EXPECT_EQ(office.data("RT" + pnr + "^XEP1^@").at("refund"), "200.00");
  EXPECT_EQ(office.data("TRFD:CN/" + pnr + "/D").at("refund"), "200.00");
  EXPECT_EQ(office.balance(), "10000.00");
  EXPECT_EQ(office.data("RT" + pnr).at("status"), "REFUNDED");
  EXPECT_THAT(fields_of(office.data("TSL").at("lines"), "pnr"), testing::Each(pnr));
}

TEST(host_pnr, shows_a_delay) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  office.operate(delay_departure{pnr_office::kG1, {{.stop = {}, .delay = seconds{1200}}}});
  auto const segment = office.data("RT" + pnr).at_pointer("/journeys/0");
  EXPECT_EQ(segment.at("train_status"), "delayed");
  EXPECT_EQ(segment.at("expected_departs_at"), "2026-11-25T08:20:00+08:00");
}

TEST(host_pnr, shows_the_delay_of_those_who_keep_a_place_in_a_smaller_vehicle) {
  auto world = agency_world();
  world.add({.number = "G5", .stops = {"BJP", "SHH"}, .classes = {{.code = "second", .seats = 1}}});
  world.schedule.build_index();
  auto office = pnr_office{std::move(world)};
  auto const pnr = office.ticketed();
  office.data("RT" + pnr + "^SS:G103/O/25NOV/BJPSHH/1^OI:S1/P2^TRI:D");
  office.data("RT" + pnr + "^SS:G1/O/25NOV/BJPSHH/1^OI:S2/P2^TRI:D");  // now in an order apart
  office.operate(restock_departure{pnr_office::kG1, "G5", {}, true});
  office.operate(delay_departure{pnr_office::kG1, {{.stop = {}, .delay = seconds{1200}}}});

  auto const segments = office.data("RT" + pnr).at("journeys");
  EXPECT_THAT(fields_of(segments, "seats"), ElementsAre(R"(["01/01A"])", R"(["NO PLACE"])"));
  EXPECT_EQ(segments.at(0).at("delay_minutes"), 20);
  EXPECT_FALSE(segments.at(1).as_object().contains("delay_minutes"));
}

TEST(host_pnr, shows_and_finds_a_corrected_name) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  auto const order = parse_order_id(office.data("RT" + pnr).at("order_id").as_string()).value();
  auto const sold = await_result<order_view>(
      [&](auto done) { office.sales->find_order(order, std::move(done)); });
  ASSERT_TRUE(sold);
  ASSERT_TRUE(office.accounts().corrections().correct(sold->account, sold->tickets[0].passenger,
                                                      order, "张山"));

  EXPECT_EQ(office.data("RT" + pnr).at("names"), boost::json::value({"张山", "李四"}));
  EXPECT_EQ(office.data("IG^RT:张山").at("pnr"), pnr.c_str());
}

TEST(host_pnr, is_kept_for_30_days_after_the_train_that_it_was_changed_to) {
  auto office = pnr_office{};
  auto const pnr = office.ticketed();
  office.data("RT" + pnr + "^SS:G1/O/05DEC/BJPSHH/2^TRI:D");
  auto const code_after = [&](int days) {
    office.advance(std::chrono::days{days});
    office.desk->tidy();
    return office.code("SI:BJP001^RT" + pnr);
  };
  EXPECT_EQ(code_after(40), "ok");
  EXPECT_EQ(code_after(5), "no_pnr");
}

}  // namespace
}  // namespace chepiao::test::host_booking_view_tests
