// The waitlist sells what the shop sells, at the same prices.

#include "test/sales/engine/offer_world.h"

namespace chepiao::waitlist_offer_tests {
namespace {

using test::hold_of;

using waiting_parties = test::booking_test;

TEST_F(waiting_parties, waitlist_charges_the_shops_price) {
  create_code(code_terms(0, 2'000));
  auto const direct = buy(with_code(hold_of(1, {leg(1, 0, 2)}, 4)));
  join(waiting_for(leg(1, 0, 2), with_code(hold_of(2, {}, 4))));
  EXPECT_EQ(count(order(2).due), 4'400);
  refund(1);
  ASSERT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(order(2).total, direct.total);
  EXPECT_EQ(order(2).promo, direct.promo);
  EXPECT_EQ(order(2).tickets[0].offer->discounts, direct.tickets[0].offer->discounts);
  EXPECT_EQ(order(2).tickets[0].offer->promo, direct.tickets[0].offer->promo);
}

TEST_F(waiting_parties, keep_the_prices_of_the_day_on_which_they_joined) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  join(waiting_for(leg(1, 0, 2), hold_of(2, {}, 4)));
  world.products.groups.clear();
  refund(1);
  EXPECT_EQ(count(order(2).total), 6'400);
}

TEST_F(waiting_parties, pass_holder_waits_for_a_full_bus_with_the_pass) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  join(waiting_for(leg(1, 0, 2), with_pass("week", hold_of(2, {}))));
  restart();
  refund(1, {0});
  ASSERT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(count(order(2).total), 0);
  EXPECT_EQ(order(2).tickets[0].offer->pass.value().pass, id(kPass));
  EXPECT_EQ(order(kPass).card.value().rides_used, 1U);
}

TEST_F(waiting_parties, are_passed_over_once_their_pass_is_refunded) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  join(waiting_for(leg(1, 0, 2), with_pass("two", hold_of(2, {}))));
  join(waiting_for(leg(1, 0, 2), hold_of(3, {})));
  ASSERT_EQ(refund(kPass), 1'500);
  refund(1, {0});
  EXPECT_EQ(order(2).status, order_status::paid);
  EXPECT_EQ(order(3).status, order_status::ticketed);
}

TEST_F(waiting_parties, need_no_seat_for_an_infant) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  join(waiting_for(leg(1, 0, 2), with_infant(hold_of(2, {}, 2))));
  refund(1, {0});
  ASSERT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(count(order(2).total), 2'000);
  EXPECT_EQ(order(2).tickets[1].place, ticket_place::lap);
}

TEST_F(waiting_parties, are_served_when_only_the_place_of_their_extra_comes_free) {
  auto const request = waiting_for(leg(0, 0, 2), with_extra(hold_of(2, {}), "bike"));
  EXPECT_EQ(ask(request), "seats_available");
  buy(with_extra(hold_of(1, {leg(0, 0, 2)}), "bike"));
  join(request);
  EXPECT_EQ(order(2).status, order_status::paid);
  restart();
  ASSERT_EQ(ask(change_extras{id(1), kBuyer, id(3), {{0, {}}}}), "ok");
  ASSERT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(count(order(2).total), 2'300);
  EXPECT_EQ(ask(with_extra(hold_of(4, {leg(0, 0, 2)}), "bike")), "extra_sold_out");
}

TEST_F(waiting_parties, and_uncollected_discounts_are_in_a_snapshot_of_version_14) {
  create_code(code_terms(50));
  auto group = hold_of(1, {leg(1, 0, 2)}, 4);
  group.passengers[0].type = passenger_type::child;
  buy(group);
  join(waiting_for(leg(1, 0, 2), with_code(with_infant(with_extra(hold_of(2, {}, 3), "bag")))));
  ASSERT_EQ(refunded(1, {0}), 0);  // 800 of 1,200
  auto const waiting = order(2).waits_for;
  auto const root = sales.machine.state_root();
  auto bytes = byte_writer{};
  sales.machine.save(bytes);
  EXPECT_EQ(byte_reader{bytes.bytes()}.get<std::uint32_t>(), 14U);

  restart();
  EXPECT_EQ(sales.machine.state_root(), root);
  EXPECT_EQ(order(2).waits_for, waiting);
  EXPECT_EQ(cost_of(change_of(1, {1}, 3, {leg(0, 0, 1)})), 5'000 - 5'600);
  ASSERT_EQ(order(2).status, order_status::ticketed);
  EXPECT_EQ(count(order(2).total), 2'100);
  EXPECT_EQ(order(2).tickets[2].place, ticket_place::lap);
}

// Train 1 has a lower berth at 3,000 and three upper ones at 2,000.
test::small_world world_with_berths() {
  auto world = test::world_with_offers();
  auto& berths = world.schedule.formations[1].classes.front().seats;
  for (auto& each : berths) {
    each.position = seat_position::upper_berth;
  }
  berths.front().position = seat_position::lower_berth;
  for (auto const& [berth, amount] :
       {std::pair{seat_position::lower_berth, 3'000}, {seat_position::upper_berth, 2'000}}) {
    auto row = fare_band{.km_from = 1, .km_to = 100, .parts = {}};
    row.parts.amounts[0] = minor_units{amount};
    world.prices.bands.push_back(
        {.kind = "", .place_class = place_class_id{0}, .berth = berth, .rows = {row}});
  }
  world.prices.build_index();
  return world;
}

class waiting_sleepers : public test::booking_test {
 protected:
  waiting_sleepers() : booking_test{world_with_berths()} {}

  void expect_as_in_the_shop(promo_terms const& terms, std::int64_t total) {
    create_code(terms);
    auto const direct = buy(with_code(hold_of(1, {leg(1, 0, 2)}, 4)));
    ASSERT_EQ(count(direct.total), total);
    join(waiting_for(leg(1, 0, 2), with_code(hold_of(2, {}, 4))));
    restart();
    refund(1);
    EXPECT_EQ(count(order(2).total), total);
    EXPECT_EQ(order(2).promo, direct.promo);
  }
};

TEST_F(waiting_sleepers, get_the_whole_amount_of_a_code_on_berths_of_several_levels) {
  expect_as_in_the_shop(code_terms(0, 900), 7'200 - 900);
}

TEST_F(waiting_sleepers, lose_a_code_in_a_refund_below_its_minimum) {
  expect_as_in_the_shop(code_terms(50, 0, 7'000), 3'600);
  ASSERT_EQ(count(order(2).tickets[3].public_price), 2'000);
  EXPECT_EQ(refunded(2, {0, 1, 2}), 3'600 - 2'000);
}

}  // namespace
}  // namespace chepiao::waitlist_offer_tests
