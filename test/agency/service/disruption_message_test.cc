#include "agency/service/disruption_message.h"

#include <array>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "agency/service/notice_mailer.h"
#include "platform/base/enum_table.h"
#include "platform/base/order_reference.h"
#include "sales/event/tender_names.h"
#include "test/support/ticket_bits.h"

namespace chepiao::agency {
namespace {

using testing::HasSubstr;
using testing::Not;

constexpr auto kSoldOrder = order_id{.high = 1, .low = 2};

// Two passengers take G1 at 08:00 and then G5 at 12:00; tickets 0 and 1 are for G1.
class disrupted_party : public ::testing::Test {
 protected:
  disrupted_party() {
    order_.order = kSoldOrder;
    order_.status = order_status::ticketed;
    for (auto const& [train, time] : {std::pair{"G1", "08"}, std::pair{"G5", "12"}}) {
      auto const departs =
          parse_rfc3339(std::string{"2026-11-25T"} + time + ":00:00+08:00").value();
      auto leg = leg_facts{};
      leg.numbers = {train};
      leg.from = {{{}, "BJP", "北京", "Beijing"}, departs, std::chrono::hours{8}};
      leg.to = {
          {{}, "NJH", "南京", "Nanjing"}, departs + std::chrono::hours{3}, std::chrono::hours{8}};
      for (auto const passenger : {1, 2}) {
        auto& ticket = order_.tickets.emplace_back();
        ticket.passenger = static_cast<passenger_id>(passenger);
        ticket.coach = "05";
        ticket.label = passenger == 1 ? "1A" : "1B";
        order_.routes.push_back({.sold = leg});
      }
    }
  }

  std::optional<bureau::disruption_row> message(disruption event,
                                                std::span<passenger_id const> only = {}) const {
    event.order = kSoldOrder;
    auto const report = report_disruption(event, {.orders = {order_}, .money = {}}, only);
    return report ? std::optional{disruption_message(*report, sale_)} : std::nullopt;
  }
  static disruption event_of(disruption_kind kind, std::int64_t amount = 0, seconds delay = {}) {
    return {.source = {}, .kind = kind, .order = {}, .amount = minor_units{amount}, .delay = delay};
  }

  stored_order order_;
  sale_name sale_{.booking = kSoldOrder, .pnr = locator::parse("HX4R2T")};
};

TEST_F(disrupted_party, hears_which_train_is_late_and_of_its_whole_journey) {
  for (auto const ticket : {2U, 3U}) {
    order_.routes[ticket].status = {.departure_delay = seconds{600}, .arrival_delay = seconds{300}};
  }
  auto const told = message(event_of(disruption_kind::delayed, 0, seconds{600})).value();
  EXPECT_EQ(told.title_en, "PNR HX4R2T, G5 on 2026-11-25: delayed by 10 min");
  EXPECT_EQ(
      told.text_en,
      "Tickets after this:\n"
      "G1 2026-11-25 Beijing 08:00 → Nanjing 11:00, seat 05/1A 05/1B\n"
      "G5 2026-11-25 Beijing 12:00 → Nanjing 15:00, expected 12:10 to 15:05, seat 05/1A 05/1B");
}

TEST_F(disrupted_party, that_was_split_hears_only_of_its_own_tickets) {
  order_.refunded = ticket_bits(0b1010);
  auto const refund = event_of(disruption_kind::refunded_by_staff, 20'000);
  EXPECT_FALSE(message(refund, std::array{passenger_id{1}}));
  auto const told = message(refund, std::array{passenger_id{2}}).value();
  EXPECT_EQ(told.text_en, "No valid ticket or seat is left.");
  EXPECT_THAT(message(refund).value().text_en, HasSubstr("200.00"));
}

TEST_F(disrupted_party, that_was_split_hears_of_a_move_of_tickets_from_several_orders) {
  auto second = order_;
  second.order = {7, 2};
  auto moved = order_;
  moved.order = {7, 3};
  moved.replaces =
      exchange{.order = kSoldOrder, .tickets = {0}, .others = {{second.order, ticket_bits(0b10)}}};
  auto move = event_of(disruption_kind::moved);
  move.order = kSoldOrder;
  move.tickets = ticket_bits(0b1);
  move.other = moved.order;
  auto const booking = stored_booking{.orders = {order_, second, moved}, .money = {}};
  auto const report = report_disruption(move, booking, std::array{passenger_id{2}}).value();
  EXPECT_EQ(report.tickets, (std::vector<ticket_id>{{second.order, 1}}));
  EXPECT_EQ(report_disruption(move, booking, {}).value().tickets.size(), 2U);
}

TEST(disruption_digest, fits_an_email_and_counts_what_it_leaves_out) {
  auto row = bureau::disruption_row{};
  row.title_en = "Moved";
  row.text_en = "G1\nG3";
  auto const rows = std::vector(20, row);
  auto const two = std::span{rows}.first(2);
  auto const full = std::string{"\n\nBefore this:\nMoved. G1 G3\nMoved. G1 G3"};
  EXPECT_EQ(earlier_disruptions_text(two, 2, false, full.size()), full);
  EXPECT_EQ(earlier_disruptions_text(two, 2, false, full.size() - 1),
            "\n\nBefore this:\nMoved\nMoved");
  auto const cut = std::string{"\n\nBefore this:\nMoved\n29 more are only under the link below."};
  EXPECT_EQ(earlier_disruptions_text(rows, 30, false, cut.size()), cut);
  EXPECT_EQ(earlier_disruptions_text(rows, 30, false, 10), "");
}

TEST_F(disrupted_party, hears_whose_ticket_was_refunded_on_which_train) {
  sale_.passengers = {passenger_id{1}, passenger_id{2}};
  order_.refunded = ticket_bits(0b1001);  // the first passenger's is from an earlier refund
  auto refund = event_of(disruption_kind::refunded_by_staff, 20'000);
  refund.tickets = ticket_bits(0b1000);
  auto const told = message(refund).value();
  EXPECT_EQ(told.title_en, "PNR HX4R2T, G5 on 2026-11-25: refunded by staff");
  EXPECT_THAT(told.text_en,
              testing::StartsWith("This concerns passenger 2 of the original booking.\n"));
  EXPECT_THAT(told.text_zh, testing::StartsWith("涉及原订单的第 2 位旅客。\n"));
  EXPECT_THAT(told.details, HasSubstr(R"("passengers":[2])"));

  // After a split, only the PNR of that passenger hears, and it is given the amount.
  EXPECT_FALSE(message(refund, std::array{passenger_id{1}}));
  auto const alone = message(refund, std::array{passenger_id{2}}).value();
  EXPECT_THAT(alone.details, HasSubstr(R"("passengers":[2])"));
  EXPECT_THAT(alone.text_en, HasSubstr("200.00"));
}

TEST_F(disrupted_party, hears_what_holds_now_of_an_event_that_was_overtaken) {
  order_.refunded = ticket_bits(0b1111);
  order_.status = order_status::refunded;
  auto const told = message(event_of(disruption_kind::running_again)).value();
  EXPECT_EQ(told.text_zh, "已没有有效的车票或座位。");
  EXPECT_EQ(disruption_body(told).at("bookingStatus"), "ended");
}

TEST_F(disrupted_party, hears_the_old_time_of_a_train_that_leaves_earlier) {
  for (auto const ticket : {2U, 3U}) {
    auto& route = order_.routes[ticket];
    route.changed.emplace(route.sold).from.at -= std::chrono::minutes{30};
  }
  auto const told = message(event_of(disruption_kind::schedule_changed)).value();
  EXPECT_EQ(told.title_en, "PNR HX4R2T, G5 on 2026-11-25: schedule changed, leaves 30 min earlier");
  EXPECT_THAT(told.text_en, HasSubstr("Sold as: G5 2026-11-25 Beijing 12:00 → Nanjing 15:00\n"));
  EXPECT_EQ(disruption_body(told).at("earlierMinutes"), 30);
}

TEST_F(disrupted_party, hears_the_old_train_when_it_is_moved_to_an_earlier_one) {
  order_.refunded = order_.changed = ticket_bits(0b1100);
  auto const told = message(event_of(disruption_kind::moved)).value();
  EXPECT_THAT(told.title_en, testing::EndsWith(" earlier"));
  EXPECT_THAT(told.text_en, HasSubstr("Before: G5 2026-11-25 Beijing 12:00 → Nanjing 15:00\n"));
  EXPECT_EQ(disruption_body(told).at("earlierMinutes"), 240);
}

TEST_F(disrupted_party, is_offered_no_free_refund_of_compensated_tickets) {
  order_.routes[0].fee_free = order_.routes[1].fee_free = true;
  auto const paid = event_of(disruption_kind::compensation_paid, 100);
  order_.compensated = {{0, minor_units{100}}};
  EXPECT_THAT(message(paid).value().text_en, HasSubstr("without a fee"));
  order_.compensated.push_back({1, minor_units{100}});
  EXPECT_THAT(message(paid).value().text_en, Not(HasSubstr("without a fee")));
}

TEST_F(disrupted_party, hears_which_part_of_a_refund_reached_the_agency) {
  auto const add_share = [&](funding_source const& source, std::int64_t amount) {
    order_.funding.refunds.push_back({{}, {source, minor_units{amount}}});
  };
  add_share({.method = payment_method::counter, .tender = {std::string{kAgencyFundsCode}}}, 45'950);
  add_share({.method = payment_method::counter}, 38'000);
  add_share({.method = payment_method::voucher}, 1'000);
  auto refund = event_of(disruption_kind::refunded_by_staff, 84'950);
  auto const row = message(refund).value();
  EXPECT_THAT(row.text_en, HasSubstr("459.50 was credited to the agency"));
  EXPECT_THAT(row.text_en, HasSubstr("380.00 is due at the counter"));
  EXPECT_THAT(row.text_en, HasSubstr("10.00 went back to the voucher"));
  EXPECT_THAT(row.details,
              HasSubstr(R"({"agency":"459.50","counter":"380.00","voucher":"10.00",)"));
  refund.order = kSoldOrder;
  auto const report = report_disruption(refund, {.orders = {order_}, .money = {}}, {}).value();
  EXPECT_THAT(queue_detail(report), testing::EndsWith(" 849.50 (459.50 TO AGENCY)"));
}

TEST_F(disrupted_party, is_offered_no_free_refund_of_another_train_with_its_compensation) {
  order_.routes[0].fee_free = order_.routes[3].fee_free = true;
  EXPECT_THAT(message(event_of(disruption_kind::reseated)).value().text_en,
              HasSubstr("tickets for G1 on 2026-11-25"));
  order_.compensated = {{3, minor_units{100}}};
  auto paid = event_of(disruption_kind::compensation_paid, 100);
  paid.tickets = ticket_bits(0b1000);
  EXPECT_EQ(disruption_body(message(paid).value()).at("feeFree"), false);
}

TEST_F(disrupted_party, hears_whose_fee_was_returned_only_if_that_is_clear) {
  sale_.passengers = {passenger_id{1}, passenger_id{2}};
  order_.routes[0].fee_free = true;
  order_.refunded = ticket_bits(0b1000);
  auto const fee = event_of(disruption_kind::fee_returned, 500);
  auto const named = message(fee).value();
  EXPECT_EQ(named.title_en, "PNR HX4R2T, G5 on 2026-11-25: fee returned");
  EXPECT_THAT(named.details, HasSubstr(R"("passengers":[2])"));
  EXPECT_THAT(named.text_en, Not(HasSubstr("G1")));
  EXPECT_EQ(disruption_body(named).at("feeFree"), false);

  order_.refunded = ticket_bits(0b1100);
  auto const unclear = message(fee).value();
  EXPECT_EQ(unclear.title_en, "PNR HX4R2T: fee returned");
  EXPECT_THAT(unclear.details, HasSubstr(R"("affected":[])"));
  EXPECT_THAT(unclear.details, Not(HasSubstr("passengers")));
}

TEST_F(disrupted_party, hears_who_is_on_the_late_train) {
  sale_.passengers = {passenger_id{1}, passenger_id{2}};
  order_.refunded = ticket_bits(0b0110);
  order_.routes[3].status.arrival_delay = seconds{600};
  for (auto const kind : {disruption_kind::delayed, disruption_kind::compensation_due}) {
    EXPECT_THAT(message(event_of(kind)).value().details, HasSubstr(R"("passengers":[2])"));
  }
}

TEST_F(disrupted_party, without_a_pnr_hears_of_every_kind_by_its_reference) {
  sale_.pnr.reset();
  for (auto kind = std::size_t{0}; kind < kEnumCount<disruption_kind>; ++kind) {
    auto const told = message(event_of(static_cast<disruption_kind>(kind), 100)).value();
    EXPECT_EQ(told.reference, to_text(reference_of(kSoldOrder)));
    EXPECT_THAT(told.title_zh, HasSubstr("订单 " + told.reference));
    EXPECT_THAT(told.details, Not(HasSubstr("pnr")));
  }
}

}  // namespace
}  // namespace chepiao::agency
