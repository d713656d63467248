// Tickets and waitlist requests as a release of format 3 recorded them.

#include <variant>

#include "test/sales/engine/offer_world.h"

namespace chepiao::format_3_tests {
namespace {

using test::hold_of;

class format_3 : public test::booking_test {
 protected:
  // Decides the command, and records its event as `edit` leaves it.
  template <typename Event>
  void record_as(command_body body, auto const& edit) {
    auto happened =
        sales.machine.decide({.identity = {}, .body = std::move(body)}, sales.clock.now())
            .value()
            .happened.value();
    edit(std::get<Event>(happened.events.back()));
    sales.machine.apply(happened);
    sales.history.push_back(std::move(happened));
  }

  void buy_in_format_3(hold_seats const& hold) {
    record_as<order_reserved>(hold, [&](order_reserved& made) {
      for (auto i = std::size_t{0}; i < made.tickets.size(); ++i) {
        auto& ticket = made.tickets[i];
        auto const member = static_cast<std::uint8_t>(i % hold.passengers.size());
        ticket.offer.edit().promo.reset();
        for (auto& each : ticket.offer.edit().discounts) {
          each.bundle = each.kind == discount_kind::group ? ticket.leg : member;
          each.part = each.kind == discount_kind::group ? member : ticket.leg;
        }
      }
    });
    ASSERT_EQ(pay(hold.order.low), "ok");
    restart();
  }

  // As order 2. The prices have the code's `discount` taken off, but no group discount.
  void get_group_from_waitlist(std::int64_t discount) {
    buy(hold_of(1, {leg(1, 0, 2)}, 4));
    auto const party = discount > 0 ? with_code(hold_of(2, {}, 4)) : hold_of(2, {}, 4);
    record_as<order_waitlisted>(waiting_for(leg(1, 0, 2), party), [&](order_waitlisted& made) {
      auto& wish = made.wishes.front();
      wish.tickets.clear();
      wish.prices.assign(4, minor_units{2'000 - (discount / 4)});
      wish.discount = minor_units{discount};
      made.deposit = minor_units{8'000 - discount};
      if (made.promo) made.promo->discount = wish.discount;
    });
    ASSERT_EQ(pay(2), "ok");
    restart();
    refund(1);
    ASSERT_EQ(order(2).status, order_status::ticketed);
  }
};

TEST_F(format_3, groups_lose_and_earn_their_discount) {
  buy_in_format_3(hold_of(1, {leg(0, 0, 2)}, 4));
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(3, 0, 2)})), 1'600);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), -1'600);
  EXPECT_EQ(refunded(1, {1}), 400);
}

TEST_F(format_3, returns_keep_their_discount_in_a_change_and_lose_it_in_a_refund) {
  buy_in_format_3(hold_of(1, {leg(0, 0, 2), leg(2, 0, 2)}, 2));
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {leg(3, 0, 2)})), 0);
  EXPECT_EQ(refunded(1, {1}), 1'600);
}

TEST_F(format_3, tickets_get_their_share_of_a_percentage) {
  create_code(code_terms(50));
  buy_in_format_3(with_code(hold_of(1, {leg(0, 0, 2)}, 4)));
  EXPECT_EQ(count(quote(change(1, 2, leg(3, 0, 2))).value().to_pay), 0);
  EXPECT_EQ(refunded(1, {0}), 200);
  EXPECT_EQ(cost_of(change(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(refunded(2), 3'000);
}

TEST_F(format_3, tickets_get_their_share_of_an_amount) {
  create_code(code_terms(0, 1'000));
  buy_in_format_3(with_code(hold_of(1, {leg(0, 0, 2)}, 3)));
  EXPECT_EQ(cost_of(change_of(1, {0}, 2, {on_seat("07D", leg(0, 0, 2))})), 50);
  EXPECT_EQ(cost_of(change(1, 3, leg(3, 0, 2))), 0);
  EXPECT_EQ(count(order(2).promo.value().discount + order(3).promo.value().discount), 1'000);
}

TEST_F(format_3, debts_are_dropped) {
  auto group = hold_of(1, {leg(0, 0, 2)}, 4);
  group.passengers[0].type = passenger_type::child;
  buy_in_format_3(group);
  record_as<tickets_refunded>(refund_tickets{id(1), kBuyer, {0}}, [](tickets_refunded& made) {
    EXPECT_EQ(count(std::exchange(made.uncollected, {})), 400);
  });
  EXPECT_EQ(cost_of(change(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(refunded(2), 5'600);
}

TEST_F(format_3, requests_get_their_group_discount_when_they_are_served) {
  get_group_from_waitlist(0);
  EXPECT_EQ(count(order(2).total), 6'400);
  EXPECT_EQ(count(order(2).returned), 1'600);
  EXPECT_EQ(refunded(2, {0}), 400);
}

TEST_F(format_3, requests_with_a_percentage_keep_their_price_in_a_change) {
  create_code(code_terms(30));
  get_group_from_waitlist(2'400);
  EXPECT_EQ(count(order(2).total), 4'480);
  EXPECT_EQ(count(quote(refund_tickets{id(2), kBuyer, {0}}).value().to_return), 4'480 - 4'200);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), 0);
}

TEST_F(format_3, requests_with_an_amount_keep_their_price_in_a_change) {
  create_code(code_terms(0, 1'000));
  get_group_from_waitlist(1'000);
  EXPECT_EQ(count(order(2).total), 5'600);
  EXPECT_EQ(cost_of(change(2, 3, leg(0, 0, 2))), 0);
}

}  // namespace
}  // namespace chepiao::format_3_tests
