// The seats of a wheelchair place go to its holders in every way of selling, and to others last.

#include <string>

#include "test/sales/engine/offer_world.h"

namespace chepiao::extra_seats_tests {
namespace {

using test::hold_of;

// Train 1 has the seats 01A to 01D.
test::small_world world_with_wheelchair_place() {
  auto world = test::world_with_offers();
  world.products.products.push_back({.name = {"chair"},
                                     .kind = product_kind::extra,
                                     .capacity = 1,
                                     .category = extra_category::wheelchair,
                                     .seats = {"01 01A"}});
  return world;
}

class wheelchair_seat : public test::booking_test {
 protected:
  wheelchair_seat() : booking_test{world_with_wheelchair_place()} {}

  std::string seats_of(std::uint64_t n) const {
    auto out = std::string{};
    for (auto const& each : order(n).tickets) out += (out.empty() ? "" : " ") + each.label;
    return out;
  }
  static hold_seats with_chair(hold_seats hold) {
    hold.passengers.back().extras.push_back({"chair"});
    return hold;
  }
};

TEST_F(wheelchair_seat, goes_to_its_holder_with_the_party_beside_it) {
  buy(hold_of(1, {on_seat("01C", leg(0, 0, 2))}));
  buy(with_chair(hold_of(2, {leg(0, 0, 2)}, 2)));
  EXPECT_EQ(seats_of(2), "01B 01A");
}

TEST_F(wheelchair_seat, is_the_last_that_anybody_else_gets) {
  buy(hold_of(1, {leg(1, 0, 2)}, 3));
  EXPECT_EQ(seats_of(1), "01B 01C 01D");
  buy(hold_of(2, {leg(1, 0, 2)}));
  EXPECT_EQ(seats_of(2), "01A");
  refund(1, {2});
  buy(with_chair(hold_of(3, {leg(1, 0, 2)})));
  EXPECT_EQ(seats_of(3), "01D");
}

TEST_F(wheelchair_seat, is_chosen_only_by_a_holder_or_as_the_last_seat) {
  EXPECT_EQ(ask(hold_of(1, {on_seat("01A", leg(1, 0, 1))})), "seat_kept_for_extra");
  buy(with_chair(hold_of(1, {on_seat("01A", leg(1, 1, 2))})));
  buy(hold_of(2, {leg(1, 0, 1)}, 3));
  buy(hold_of(3, {on_seat("01A", leg(1, 0, 1))}));
}

TEST_F(wheelchair_seat, goes_to_its_holder_in_whatever_order_the_seats_are_named) {
  auto both = leg(0, 0, 2);
  both.seats = {{"01", "01A"}, {"01", "01B"}};
  buy(with_chair(hold_of(1, {both}, 2)));
  EXPECT_EQ(seats_of(1), "01B 01A");
}

TEST_F(wheelchair_seat, comes_before_the_seat_of_another_extra) {
  world.products.products.push_back(
      {.name = {"pet"}, .kind = product_kind::extra, .seats = {"9a"}});
  buy(with_chair(with_extra(hold_of(1, {leg(0, 0, 2)}), "pet")));
  buy(with_extra(hold_of(2, {leg(0, 0, 2)}), "pet"));
  EXPECT_EQ(seats_of(1) + ' ' + seats_of(2), "01A 09A");
}

TEST_F(wheelchair_seat, is_not_kept_on_a_train_without_the_place) {
  world.products.products.back().conditions.rides.numbers = {"G1"};
  buy(hold_of(1, {on_seat("01A", leg(1, 0, 2))}));
}

TEST_F(wheelchair_seat, comes_with_a_change_unless_the_place_is_left_behind) {
  buy(with_chair(hold_of(1, {leg(0, 0, 2)})));
  EXPECT_EQ(cost_of(change(1, 2, leg(3, 0, 2))), 0);
  EXPECT_EQ(seats_of(2), "01A");
  auto without = change(2, 3, leg(0, 0, 2));
  without.without_extras = {"chair"};
  EXPECT_EQ(cost_of(without), 0);
  EXPECT_EQ(seats_of(3), "01B");
}

TEST_F(wheelchair_seat, comes_with_a_move_to_a_replacement) {
  buy(with_chair(hold_of(1, {leg(0, 0, 2)}, 2)));
  ASSERT_EQ(ask(cancel_departure{leg(0, 0, 2).departure, {leg(3, 0, 2).departure}}), "ok");
  wait(seconds{1});
  EXPECT_EQ(order(1).status, order_status::changed);
  EXPECT_EQ(ask(with_chair(hold_of(2, {on_seat("01A", leg(3, 0, 2))}))), "seat_taken");
}

TEST_F(wheelchair_seat, goes_to_its_holder_first_in_a_smaller_vehicle) {
  world.products.products.back().seats.emplace_back("01B");
  auto back_row = leg(0, 0, 2);
  back_row.seats = {{"01", "09A"}, {"01", "09B"}, {"01", "09C"}};
  buy(hold_of(1, {back_row}, 3));
  buy(with_chair(hold_of(2, {on_seat("07A", leg(0, 0, 2))})));
  ASSERT_EQ(ask(restock_departure{back_row.departure, "G3", {}}), "ok");
  EXPECT_EQ(seats_of(2), "01A");
  EXPECT_FALSE(order(2).routes.front().fee_free);
}

TEST_F(wheelchair_seat, frees_its_party_of_their_terms_if_a_new_vehicle_lacks_it) {
  world.products.products.back().seats = {"07A"};
  auto const saver = leg(0, 0, 2, "saver");
  buy(with_chair(hold_of(1, {saver}, 2)));
  buy(hold_of(2, {on_seat("09A", saver)}));
  EXPECT_EQ(cost_of(change_of(1, {0}, 3, {on_seat("09B", saver)})), 50);
  ASSERT_EQ(ask(restock_departure{saver.departure, "G3", {}}), "ok");
  EXPECT_EQ(refunded(1), 1000);
  EXPECT_EQ(refunded(3), 1050);
  EXPECT_FALSE(order(2).routes.front().fee_free);
}

TEST_F(wheelchair_seat, is_needed_in_the_vehicle_for_a_sale_a_change_or_a_move) {
  world.products.products.back().seats = {"07A"};
  auto const small = leg(1, 0, 2);
  EXPECT_EQ(ask(with_chair(hold_of(1, {small}))), "product_not_offered");
  buy(with_chair(hold_of(1, {leg(0, 0, 2)})));
  EXPECT_EQ(ask(change(1, 2, small)), "product_not_offered");
  ASSERT_EQ(
      ask(cancel_departure{leg(0, 0, 2).departure, {small.departure, leg(3, 0, 2).departure}}),
      "ok");
  wait(seconds{1});
  EXPECT_EQ(ask(with_chair(hold_of(2, {on_seat("07A", leg(3, 0, 2))}))), "seat_taken");
}

TEST_F(wheelchair_seat, frees_of_fees_whom_a_change_or_the_waitlist_seats_elsewhere) {
  buy(hold_of(1, {leg(1, 0, 2)}, 3));
  buy(hold_of(2, {leg(1, 0, 2)}));
  join(waiting_for(leg(1, 0, 2), with_chair(hold_of(3, {}))));
  refund(1);
  EXPECT_TRUE(order(3).routes.front().fee_free);
  refund(3);
  buy(with_chair(hold_of(4, {leg(0, 0, 2, "saver")})));
  EXPECT_EQ(cost_of(change(4, 5, leg(1, 0, 2))), 500);
  EXPECT_EQ(refunded(5), 1000);
}

TEST_F(wheelchair_seat, goes_to_a_holder_on_the_waitlist) {
  buy(hold_of(1, {leg(1, 0, 2)}, 4));
  join(waiting_for(leg(1, 0, 2), with_chair(hold_of(2, {}, 2))));
  refund(1);
  EXPECT_EQ(seats_of(2), "01B 01A");
}

TEST_F(wheelchair_seat, is_free_to_move_to_for_whoever_adds_the_place_later) {
  buy(hold_of(1, {leg(0, 0, 2)}));
  ASSERT_EQ(
      ask(change_extras{
          .order = id(1), .account = kBuyer, .new_order = id(2), .tickets = {{0, {{"chair"}}}}}),
      "ok");
  EXPECT_EQ(cost_of(change(2, 3, on_seat("01A", leg(0, 0, 2)))), 0);
  EXPECT_EQ(seats_of(3), "01A");
}

}  // namespace
}  // namespace chepiao::extra_seats_tests
