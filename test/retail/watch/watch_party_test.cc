#include "retail/watch/watch_party.h"

#include <chrono>
#include <future>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "retail/watch/refusals.h"
#include "test/retail/watch/watched_sale.h"

namespace chepiao::test::watch_party_tests {
namespace {

using enum watched_passenger::status;

// Account 1 buys for passenger 100 by itself, and has a job for 100 and 2.
class watched_party : public watched_sale {
 protected:
  watched_party() {
    world.limits.unpaid_orders_per_account_max = 100;
    restart();
  }
  void restart() {
    close();
    open();
  }
  static watch_wish pair() {
    auto out = wish(100);
    out.passengers.push_back(somebody(2));
    return out;
  }
  static watch_wish with_child() {
    auto out = pair();
    out.passengers.back().type = passenger_type::child;
    return out;
  }
  static watch_wish waitlisted_on_g1() {
    auto out = pair();
    out.services = {"G1"};
    out.waitlist = true;
    return out;
  }
  order_id waitlist_place() {
    EXPECT_TRUE(works_until([&] { return job(1).news.back().what == watch_news::step::joined; }));
    return listed.emplace_back(job(1).waits.order.value());
  }
  order_id hold_for_the_first(std::uint32_t service = 0) {
    return listed.emplace_back(buy(1, service, 1).value());
  }
  std::vector<watched_passenger::status> statuses() const {
    auto out = std::vector<watched_passenger::status>{};
    for (auto const& who : party_of(job(1))) {
      out.push_back(who.has);
    }
    return out;
  }
  bool comes_to(std::vector<watched_passenger::status> const& wanted) {
    return works_until([&] { return statuses() == wanted; });
  }
  std::vector<passenger_id> latest_passengers() {
    auto out = std::vector<passenger_id>{};
    for (auto const& ticket : order_of(1).tickets) {
      out.push_back(ticket.passenger);
    }
    return out;
  }
  void operate(auto operation) {
    auto done = std::promise<bool>{};
    sales->submit_operation(std::move(operation),
                            [&](auto const& answer) { done.set_value(answer.has_value()); });
    ASSERT_TRUE(done.get_future().get());
  }
  void delay_g1(std::chrono::minutes by) {
    operate(
        delay_departure{.departure = {service_id{0}, kToday + 1}, .delays = {{stop_ref{}, by}}});
  }
  void cancel(std::uint32_t service) {
    operate(cancel_departure{.departure = {service_id{service}, kToday + 1}, .replacements = {}});
  }
};

TEST_F(watched_party, leaves_out_who_has_a_ticket_and_joins_their_train) {
  pay(hold_for_the_first(1), 1);
  add(1, pair());
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(statuses(), (std::vector{ticketed, ordered}));
  EXPECT_EQ(latest_passengers(), std::vector{passenger_id{2}});
  EXPECT_EQ(order_of(1).tickets.at(0).departure.service, service_id{1}) << "though G1 leaves first";
}

TEST_F(watched_party, knows_a_ticket_whose_train_has_got_another_id) {
  hold_for_the_first();
  auto orders = orders_of(account_id{1});
  orders.at(0).routes.at(0).sold.departure.service = service_id{77};
  auto const options = options_of(world.schedule, sales->seats(), world.limits, pair(), time.now());
  EXPECT_EQ(party_by({.wish = pair()}, options, orders).at(0).has, pending);
}

TEST_F(watched_party, does_not_count_a_ticket_for_a_part_of_the_way) {
  listed.push_back(buy_seat(1, 1, 0, 1, "01A"));
  add(1, pair());
  ASSERT_TRUE(comes_to({ordered, ordered}));
}

TEST_F(watched_party, goes_on_for_somebody_whose_hold_expires) {
  hold_for_the_first();
  time.advance(world.limits.hold_time / 2);
  add(1, pair());
  ASSERT_TRUE(comes_to({pending, ordered}));
  restart();
  works();
  EXPECT_EQ(job(1).state, watch_state::watching);
  time.advance(world.limits.hold_time / 2 + seconds{1});
  sales->clock_moved();
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(latest_passengers(), std::vector{passenger_id{100}});
}

TEST_F(watched_party, ends_when_the_last_hold_is_paid) {
  auto const hold = hold_for_the_first();
  add(1, pair());
  ASSERT_TRUE(comes_to({pending, ordered}));
  pay(hold, 1);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(statuses(), (std::vector{ticketed, ordered}));
}

TEST(watch_inbox, notes_the_account_of_every_order_that_a_paid_change_replaces) {
  auto const followed = order_id{1, 1};
  auto const other = order_id{1, 2};
  auto const made = order_id{1, 3};
  for (auto const& change :
       {tickets_changed{.order = made, .old_order = followed},
        tickets_changed{
            .order = made, .old_order = other, .others = {{followed, ticket_bit(0)}}}}) {
    auto inbox = watch_inbox{};
    inbox.listen_for(account_id{1}, {followed});
    inbox.put(7, {record{.identity = {}, .result = {}, .events = {change}}});
    EXPECT_EQ(inbox.take().accounts[account_id{1}], 7U);
  }
}

TEST_F(watched_party, goes_on_for_somebody_whose_ticket_is_refunded_while_it_orders) {
  auto const ticket = hold_for_the_first();
  pay(ticket, 1);
  add(1, pair());
  watch->work();  // orders for the second, and has not seen the answer
  ASSERT_TRUE(ask(200, refund_tickets{ticket, account_id{1}, {}}));
  ASSERT_TRUE(comes_to({ordered, ordered}));
}

TEST_F(watched_party, stops_when_everybody_has_a_ticket) {
  pay(hold_for_the_first(), 1);
  add(1, wish(100));
  ASSERT_TRUE(works_until([&] { return job(1).state == watch_state::stopped; }));
  EXPECT_EQ(failures, std::vector{refusal_code::watched_passengers_ticketed});
  EXPECT_FALSE(job(1).order);
}

TEST_F(watched_party, orders_nothing_while_the_orders_cannot_be_read) {
  is_store_behind = true;
  add(1, pair());
  works();
  EXPECT_FALSE(job(1).order);
  is_store_behind = false;
  EXPECT_TRUE(comes_to({ordered, ordered}));
}

TEST_F(watched_party, goes_on_after_a_partial_order_and_a_restart) {
  auto const other = buy(8, 0, 1);
  auto some = pair();
  some.services = {"G1"};
  some.fewest = 1;
  add(1, some);
  ASSERT_TRUE(comes_to({ordered, waiting}));
  restart();
  works();
  EXPECT_EQ(job(1).state, watch_state::watching);
  give_back(other.value(), 8);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(latest_passengers(), std::vector{passenger_id{2}});
  EXPECT_EQ(order_count(job(1)), 2U);
}

TEST_F(watched_party, is_not_held_up_by_a_ticket_that_another_account_bought) {
  world.limits.documents = sale_limits::document_rule::one_journey_at_a_time;
  restart();
  buy(3, 1, 1);
  auto both = pair();
  both.passengers.front() = somebody(300);
  both.services = {"G2"};
  add(1, both);
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(statuses(), (std::vector{ticketed, ordered}));
}

TEST_F(watched_party, reports_a_cancelled_train_and_stops_with_the_last) {
  buy(8, 0, 2);
  buy(9, 1, 5);
  add(1, wish());
  cancel(0);
  ASSERT_TRUE(works_until([&] { return !job(1).progress.trains.empty(); }));
  EXPECT_TRUE(job(1).progress.trains.at(0).is_cancelled);
  EXPECT_EQ(job(1).state, watch_state::watching);
  cancel(1);
  ASSERT_TRUE(works_until([&] { return job(1).state == watch_state::stopped; }));
  EXPECT_EQ(failures, std::vector{refusal_code::watched_trains_cancelled});
}

TEST_F(watched_party, leaves_out_who_is_on_the_waitlist_until_that_ends) {
  auto const sold = buy(8, 0, 2);
  auto const place = listed.emplace_back(order_id{7, 1});
  ASSERT_TRUE(ask(200, join_waitlist{.order = place,
                                     .account = account_id{1},
                                     .wishes = {{.departure = {service_id{0}, kToday + 1},
                                                 .from = stop_index{0},
                                                 .to = stop_index{2},
                                                 .place_class = world.class_called("second")}},
                                     .passengers = {somebody(100)},
                                     .until = {.before = world.limits.waitlist.cut_offs.front()}}));
  add(1, pair());
  ASSERT_TRUE(sold && comes_to({pending, ordered}));
  give_back(place, 1);
  EXPECT_TRUE(comes_to({ordered, ordered}));
}

TEST_F(watched_party, orders_nothing_beside_a_waitlist_place_whose_cancellation_was_lost) {
  buy(8, 0, 2);
  add(1, waitlisted_on_g1());
  auto const place = waitlist_place();
  auto const withdrawn = watch_records::change{.job = job(1).id,
                                               .state = watch_state::watching,
                                               .order = {},
                                               .news = {},
                                               .waits = watch_waiting{.last = place}};
  records->write({&withdrawn, 1});
  known.waiting = orders_of(account_id{1}).at(0);
  restart();
  works();
  EXPECT_EQ(statuses(), (std::vector{pending, pending}));
  EXPECT_FALSE(job(1).waits.order);
  give_back(place, 1);
  EXPECT_TRUE(works_until([&] { return job(1).waits.order.has_value(); }));
}

TEST_F(watched_party, reports_a_delay_while_its_deposit_is_paid) {
  buy(8, 0, 2);
  auto morning = waitlisted_on_g1();
  morning.leaves_until_minute = 9 * 60;
  add(1, morning);
  pay(waitlist_place(), 1);
  works();
  delay_g1(std::chrono::minutes{120});
  works();
  ASSERT_EQ(job(1).progress.trains.size(), 1U);
  EXPECT_EQ(job(1).progress.trains.front().delay_minutes, 120);
  EXPECT_EQ(failures, std::vector{refusal_code::watched_trains_late});
  EXPECT_TRUE(job(1).waits.order);
}

TEST_F(watched_party, sees_a_ticket_on_a_train_that_is_delayed_into_its_window) {
  buy(9, 1, 5);
  pay(hold_for_the_first(), 1);
  auto later = wish(100);
  later.leaves_from_minute = 9 * 60;
  add(1, later);
  works();
  delay_g1(std::chrono::minutes{70});
  time.advance(seconds{61});
  ASSERT_TRUE(works_until([&] { return job(1).state != watch_state::watching; }));
  EXPECT_EQ(statuses(), std::vector{ticketed});
}

TEST_F(watched_party, stops_for_a_child_whose_adult_has_lost_the_order) {
  buy(8, 0, 1);
  auto family = with_child();
  family.services = {"G1"};
  family.fewest = 1;
  add(1, family);
  ASSERT_TRUE(comes_to({ordered, waiting}));
  auto const own = listed.emplace_back(job(1).order.value());
  works();
  EXPECT_EQ(job(1).state, watch_state::watching);
  give_back(own, 1);
  works();
  EXPECT_EQ(job(1).state, watch_state::stopped);
  EXPECT_EQ(failures, std::vector<refusal_id>{refusal_code::child_alone});
}

TEST_F(watched_party, puts_a_child_with_the_ticket_that_the_adult_has_now) {
  buy(8, 0, 1);
  auto const full = buy(9, 1, 5).value();
  auto family = with_child();
  family.fewest = 1;
  add(1, family);
  ASSERT_TRUE(comes_to({ordered, waiting}));
  auto const own = listed.emplace_back(job(1).order.value());
  give_back(full, 9);
  hold_for_the_first(1);
  give_back(own, 1);
  works();
  ASSERT_TRUE(is_ordered(1));
  EXPECT_EQ(order_of(1).tickets.at(0).departure.service, service_id{1});
}

TEST_F(watched_party, passes_over_a_train_that_is_delayed_out_of_its_window) {
  delay_g1(std::chrono::minutes{490});
  auto morning = wish();
  morning.leaves_from_minute = 7 * 60;
  morning.leaves_until_minute = 9 * 60;
  add(1, morning);
  works();
  restart();
  works();
  EXPECT_FALSE(job(1).order);
  EXPECT_EQ(job(1).progress.trains.at(0).delay_minutes, 490);
  EXPECT_EQ(failures, std::vector{refusal_code::watched_trains_late}) << "once";
  delay_g1(std::chrono::minutes{30});
  EXPECT_TRUE(works_until([&] { return is_ordered(1); }));
}

TEST_F(watched_party, takes_a_train_that_is_delayed_into_its_window) {
  buy(9, 1, 5);
  auto later = wish();
  later.leaves_from_minute = 9 * 60;
  add(1, later);
  works();
  delay_g1(std::chrono::minutes{70});
  time.advance(seconds{61});
  ASSERT_TRUE(works_until([&] { return is_ordered(1); }));
  EXPECT_EQ(order_of(1).tickets.at(0).departure.service, service_id{0});
}

}  // namespace
}  // namespace chepiao::test::watch_party_tests
