#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include "catalog/fare/refusals.h"
#include "test/sales/engine/audited.h"
#include "test/sales/engine/desk.h"
#include "test/sales/engine/folded.h"

namespace chepiao::catalog_tests {
namespace {

using namespace std::chrono_literals;
using test::hold_of;
using test::kToday;
using test::leg_of;
using test::small_world;

constexpr auto kMorning = service_id{0};  // A 08:00, B 08:30, C 09:02, D 09:34
constexpr auto kLater = service_id{1};    // the same stops from 14:00
constexpr auto kOnward = service_id{2};   // D 09:50, X
constexpr auto kSplitOff = service_id{3};
constexpr auto kStationX = station_id{4};
constexpr auto kDay = kToday + 1;
constexpr auto kOwner = account_id{1};
constexpr auto kSeats = std::uint16_t{6};

small_world three_trains() {
  auto world = small_world{};
  world.add({.number = "G1", .stops = {"A", "B", "C", "D"}, .classes = {{"second", kSeats}}});
  world.add({.number = "G3",
             .stops = {"A", "B", "C", "D"},
             .classes = {{"second", kSeats}},
             .departs_s = 14 * 3600,
             .segment_m = 20'000});
  world.add({.number = "G5",
             .stops = {"D", "X"},
             .classes = {{"second", 4}},
             .departs_s = 9 * 3600 + 3000,
             .seats_per_row = 2});
  world.limits.unpaid_orders_per_account_max = 1000;
  world.after_sale = rulebook::built_in();
  world.finish();
  return world;
}

using edit = std::function<void(timetable&)>;

service& service_in(timetable& t, service_id id) {
  return t.services[std::to_underlying(id)];
}

edit shifted(service_id id, seconds by) {
  return [=](timetable& t) {
    for (auto& each : service_in(t, id).calls) {
      each.arrives_s += each.arrives_s == kNoTime ? 0 : static_cast<std::int32_t>(by.count());
      each.departs_s += each.departs_s == kNoTime ? 0 : static_cast<std::int32_t>(by.count());
    }
  };
}

// X, between A and B.
void with_added_stop(timetable& t) {
  auto& calls = service_in(t, kMorning).calls;
  calls.insert(calls.begin() + 1, {.at = kStationX,
                                   .arrives_s = 8 * 3600 + 600,
                                   .departs_s = 8 * 3600 + 660,
                                   .distance_m = 5000});
}

edit without_stop(std::ptrdiff_t n) {
  return [=](timetable& t) {
    auto& calls = service_in(t, kMorning).calls;
    calls.erase(calls.begin() + n);
  };
}

void without_morning_train(timetable& t) {
  service_in(t, kMorning).calls.clear();
}

edit taken_over_by(char const* key) {
  return [=](timetable& t) {
    auto other = service_in(t, kMorning);
    other.id = kSplitOff;
    other.key = key;
    t.services.push_back(std::move(other));
    without_morning_train(t);
  };
}

// Keeps the id of a service that an earlier version added.
void without_split_off(timetable& t) {
  t.services.emplace_back().id = kSplitOff;
}

class catalog_change : public testing::Test {
 protected:
  // The first timetable with these edits, as the next version.
  shared_catalog version(std::vector<edit> const& edits) const {
    auto schedule = world.schedule;
    for (auto const& each : edits) {
      each(schedule);
    }
    schedule.build_index();
    auto out = std::make_shared<catalog_snapshot>();
    out->version = catalog_version{std::to_underlying(d.machine.version_in_force()) + 1};
    out->content = {.schedule = std::make_shared<timetable const>(std::move(schedule)),
                    .prices = std::make_shared<tariff const>(world.prices),
                    .rules = std::make_shared<rulebook const>(*world.after_sale)};
    out->limits = world.limits;
    return out;
  }

  // Without the timers that let departures follow.
  catalog_impact begin(shared_catalog const& next, conflict_policy policy) {
    auto const decided =
        d.machine.decide_activation({next, d.machine.version_in_force(), policy}, d.clock.now())
            .value();
    if (decided.happened) {
      d.machine.activate(decided);
      d.history.push_back(*decided.happened);
    }
    return decided.impact;
  }

  catalog_impact activate(std::vector<edit> const& edits,
                          conflict_policy policy = conflict_policy::refuse) {
    auto impact = begin(version(edits), policy);
    d.run_timers();
    return impact;
  }

  order_view buy(std::uint64_t n, std::vector<leg_request> legs, std::size_t people = 1) {
    EXPECT_TRUE(d.ask(hold_of(n, std::move(legs), people)));
    return d.ask(pay_order{{0, n}, kOwner, {}}).value();
  }

  // Two people wait for the sold-out morning train, from B to C.
  void wait(std::uint64_t n, bool takes_added_trains = false) {
    ASSERT_TRUE(d.ask(join_waitlist{.order = {0, n},
                                    .account = kOwner,
                                    .wishes = {{{kMorning, kDay}, stop_index{1}, stop_index{2}}},
                                    .passengers = hold_of(n, {}, 2).passengers,
                                    .added_trains = takes_added_trains}));
    ASSERT_TRUE(d.ask(pay_order{{0, n}, kOwner, {}}));
  }

  order_view order(std::uint64_t n) const { return d.machine.find_order({0, n}).value(); }

  minor_units refund_fee(std::uint64_t n) const {
    return d.machine.quote(refund_tickets{{0, n}, kOwner, {}}, d.clock.now()).value().fee;
  }

  template <typename Event>
  std::vector<Event> events() const {
    auto out = std::vector<Event>{};
    for (auto const& happened : d.history) {
      for (auto const& one : happened.events) {
        if (auto const* const e = std::get_if<Event>(&one)) {
          out.push_back(*e);
        }
      }
    }
    return out;
  }

  std::ptrdiff_t notices() const {
    return std::ranges::count(events<order_affected>(), true, &order_affected::notifies);
  }

  std::uint16_t free_seats(departure_id id, std::uint16_t from, std::uint16_t to) const {
    return d.seats.find(id)->free({}, stop_index{from}, stop_index{to}).value();
  }

  // Replay starts from the first timetable, whatever was activated since.
  void TearDown() override {
    EXPECT_EQ(test::folded(world, d.history).state_root(), d.machine.state_root());
    EXPECT_EQ(test::reloaded(world, d.machine).state_root(), d.machine.state_root());
    test::expect_clean(d.history);
  }

  small_world const world = three_trains();
  test::desk d{world};
};

TEST_F(catalog_change, an_added_stop_keeps_seats_blocks_status_and_commands_under_way) {
  auto const sold = buy(1, {leg_of(kMorning, 1, 2, kDay)});
  ASSERT_TRUE(d.ask(block_seats{{kMorning, kDay}, {{"01", "02A"}}}));
  ASSERT_TRUE(d.ask(set_platform{{kMorning, kDay}, {station_id{1}, stop_index{1}}, "7"}));

  auto const impact = activate({with_added_stop});
  ASSERT_EQ(impact.listed.size(), 1U);
  EXPECT_EQ(impact.listed[0].train, "G1");
  EXPECT_EQ(impact.listed[0].stops_added, std::vector<std::string>{"X"});
  EXPECT_EQ(notices(), 0);
  EXPECT_EQ(order(1).routes[0].current(), sold.routes[0].sold);
  EXPECT_EQ(order(1).routes[0].status.departure_platform, "7");
  EXPECT_EQ(order(1).tickets[0].label, sold.tickets[0].label);
  EXPECT_EQ(free_seats({kMorning, kDay}, 0, 2), kSeats - 1);
  EXPECT_EQ(free_seats({kMorning, kDay}, 2, 3), kSeats - 2);

  auto late = leg_of(kMorning, 1, 2, kDay);
  late.stations = {station_id{1}, station_id{2}};
  EXPECT_EQ(buy(2, {late}).routes[0].sold, sold.routes[0].sold);
}

TEST_F(catalog_change, retiming_is_measured_against_what_was_sold) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 3, kDay)});
  EXPECT_EQ(activate({shifted(kMorning, -20min)}).totals.fee_free, 0U);
  EXPECT_EQ(notices(), 1);
  EXPECT_GT(refund_fee(1), minor_units{});

  auto const impact = activate({shifted(kMorning, -40min)});
  EXPECT_EQ(impact.listed.at(0).largest_shift, -20min);
  EXPECT_EQ(impact.totals.fee_free, 1U);
  EXPECT_EQ(notices(), 2);
  EXPECT_EQ(order(1).routes[0].sold, sold.routes[0].sold);

  // The buyer comes for the time that was sold, and takes a dearer train.
  d.clock.advance(sold.routes[0].sold.from.at - d.clock.now());
  EXPECT_EQ(refund_fee(1), minor_units{});
  auto const changed =
      d.ask(change_tickets{{0, 1}, kOwner, {}, {0, 2}, leg_of(kLater, 0, 3, kDay)});
  ASSERT_TRUE(changed);
  EXPECT_EQ(changed->status, order_status::ticketed);
  EXPECT_EQ(changed->tickets[0].price, sold.tickets[0].price);
  EXPECT_EQ(changed->tickets[0].marks, 0);
}

TEST_F(catalog_change, a_connection_is_broken_only_by_where_both_trains_end_up) {
  buy(1, {leg_of(kMorning, 0, 3, kDay), leg_of(kOnward, 0, 1, kDay)});
  activate({shifted(kMorning, 20min), shifted(kOnward, 20min)});
  EXPECT_EQ(notices(), 1);
  EXPECT_GT(refund_fee(1), minor_units{});
  activate({shifted(kMorning, 20min)});
  EXPECT_EQ(notices(), 2);
  EXPECT_EQ(refund_fee(1), minor_units{});
}

TEST_F(catalog_change, a_removed_stop_is_refused_unless_its_passengers_are_moved) {
  buy(1, {leg_of(kMorning, 1, 3, kDay)}, 2);
  buy(2, {leg_of(kMorning, 2, 3, kDay)});
  auto const refused = activate({without_stop(1)});
  EXPECT_EQ(refused.conflicts, 1U);
  EXPECT_EQ(refused.totals.lost, 2U);
  EXPECT_EQ(d.machine.version_in_force(), catalog_version{});

  activate({without_stop(1)}, conflict_policy::move);
  EXPECT_EQ(order(1).status, order_status::changed);
  auto const moved = d.machine.find_order(events<tickets_changed>().at(0).order).value();
  EXPECT_EQ(moved.routes[1].sold.departure, (departure_id{kLater, kDay}));
  EXPECT_EQ(moved.routes[1].sold.from.station.code, "B");
  EXPECT_TRUE(moved.routes[1].fee_free);
  EXPECT_EQ(order(2).routes[0].current().from.station.code, "C");
  EXPECT_EQ(notices(), 0);
}

TEST_F(catalog_change, other_coaches_reseat_who_fits) {
  buy(1, {leg_of(kMorning, 0, 3, kDay)}, 3);
  buy(2, {leg_of(kMorning, 0, 3, kDay)}, 2);
  auto const impact =
      activate({[](timetable& t) { t.formations[0] = t.formations[2]; }}, conflict_policy::refund);
  EXPECT_TRUE(impact.listed.at(0).coaches_changed);
  EXPECT_EQ(impact.totals.lost, 2U);
  EXPECT_GT(impact.totals.reseated, 0U);
  EXPECT_EQ(order(2).status, order_status::refunded);
  EXPECT_EQ(free_seats({kMorning, kDay}, 0, 3), 1);
  EXPECT_EQ(notices(), 1);
}

TEST_F(catalog_change, a_train_that_shrinks_to_one_other_coach_notifies_its_passengers) {
  auto const first_class = [](timetable& t) { t.place_classes.emplace_back().code = "first"; };
  auto const second_coach = [](timetable& t) {
    auto& train = t.formations[0];
    train.coaches.push_back({.number = "02", .type_name = "T"});
    train.classes.push_back({place_class_id{1}, {train.classes[0].seats[0]}});
    train.classes[1].seats[0].coach = 1;
  };
  activate({first_class, second_coach});
  buy(1, {leg_of(kMorning, 0, 3, kDay)});
  auto const impact =
      activate({first_class, [](timetable& t) { t.formations[0].coaches[0].number = "03"; }});
  EXPECT_EQ(impact.totals.reseated, 1U);
  EXPECT_EQ(notices(), 1);
}

TEST_F(catalog_change, the_same_train_under_a_new_id_affects_nobody) {
  buy(1, {leg_of(kMorning, 0, 3, kDay)}, 5);
  wait(2, true);
  ASSERT_TRUE(d.ask(cancel_departure{{kMorning, kDay + 1}, {}}));

  EXPECT_EQ(activate({taken_over_by("next season")}).departures, 0U);
  EXPECT_EQ(notices(), 0);
  EXPECT_EQ(d.seats.find({kMorning, kDay}), nullptr);
  EXPECT_EQ(free_seats({kSplitOff, kDay}, 0, 3), 1);
  EXPECT_EQ(d.ask(hold_of(3, {leg_of(kSplitOff, 0, 3, kDay + 1)})).error().code,
            refusal_code::departure_cancelled);
  EXPECT_TRUE(events<order_widened>().at(0).wishes.empty());

  ASSERT_TRUE(d.ask(refund_tickets{{0, 1}, kOwner, {0}}));
  EXPECT_EQ(order(2).tickets.at(0).departure, (departure_id{kSplitOff, kDay}));
}

TEST_F(catalog_change, a_day_with_its_own_service_follows_there_and_back) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 3, kDay)});
  auto const renumbered = [](timetable& t) { service_in(t, kSplitOff).numbers = {"G9001"}; };
  auto const impact =
      activate({taken_over_by("G1@20261123"), shifted(kSplitOff, 5min), renumbered});
  EXPECT_EQ(impact.listed.at(0).new_train, "G9001");
  EXPECT_EQ(order(1).tickets[0].departure.service, kSplitOff);
  activate({without_split_off, [](timetable& t) { service_in(t, kSplitOff).key = "G1@20261123"; }});
  EXPECT_EQ(order(1).routes, sold.routes);
  EXPECT_EQ(notices(), 2);
}

TEST_F(catalog_change, a_withdrawn_train_comes_back_as_staff_left_it) {
  buy(1, {leg_of(kMorning, 0, 2, kDay)}, 5);
  wait(2);
  ASSERT_TRUE(d.ask(shorten_departure{{kMorning, kDay}, stop_index{0}, stop_index{2}, {}}));
  ASSERT_TRUE(d.ask(cancel_departure{{kMorning, kDay + 1}, {}}));
  d.run_timers();

  auto const impact = activate({without_morning_train}, conflict_policy::refund);
  EXPECT_EQ(impact.listed.at(0).becomes, departure_impact::fate::service_removed);
  EXPECT_EQ(impact.totals.waiting_lost, 1U);
  EXPECT_EQ(order(1).status, order_status::refunded);
  EXPECT_EQ(order(2).status, order_status::cancelled);

  activate({with_added_stop});
  EXPECT_TRUE(d.ask(hold_of(3, {leg_of(kMorning, 0, 3, kDay)})));
  EXPECT_EQ(d.ask(hold_of(4, {leg_of(kMorning, 0, 4, kDay)})).error().code,
            refusal_code::not_served);
  EXPECT_EQ(d.ask(hold_of(4, {leg_of(kMorning, 0, 1, kDay + 1)})).error().code,
            refusal_code::departure_cancelled);
}

TEST_F(catalog_change, a_waitlist_request_moves_with_its_train_and_waits_while_sales_are_closed) {
  buy(1, {leg_of(kMorning, 0, 3, kDay)}, 5);
  wait(2);
  auto const ends_at = order(2).waits_for->ends_at;
  activate({with_added_stop, shifted(kMorning, 1h)});
  EXPECT_EQ(order(2).waits_for->ends_at, ends_at + 1h);

  ASSERT_TRUE(d.ask(set_sales_closed{{kMorning, kDay}, true}));
  ASSERT_TRUE(d.ask(refund_tickets{{0, 1}, kOwner, {}}));
  EXPECT_EQ(order(2).status, order_status::paid);
  EXPECT_EQ(d.ask(hold_of(3, {leg_of(kMorning, 0, 1, kDay)})).error().code,
            refusal_code::sales_closed);
  ASSERT_TRUE(d.ask(set_sales_closed{{kMorning, kDay}, false}));
  EXPECT_EQ(order(2).routes.at(0).sold.from.station.code, "B");
  EXPECT_EQ(order(2).routes.at(0).sold.to.station.code, "C");
}

TEST_F(catalog_change, does_not_rewrite_the_past_of_a_train_under_way) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 2)});
  d.clock.advance(sold.routes[0].sold.from.at + 10min - d.clock.now());
  for (auto const& each : {edit{without_morning_train}, without_stop(2), shifted(kMorning, 2h)}) {
    EXPECT_EQ(activate({each}).departures, 0U);
    EXPECT_EQ(order(1).routes, sold.routes);
  }
  EXPECT_EQ(d.ask(hold_of(2, {leg_of(kMorning, 0, 2)})).error().code, refusal_code::not_on_sale);

  // What is still ahead may change.
  auto const slower = [](timetable& t) { service_in(t, kMorning).calls[2].arrives_s += 60; };
  EXPECT_EQ(activate({slower}).totals.retimed, 1U);
  EXPECT_TRUE(d.ask(hold_of(2, {leg_of(kMorning, 1, 2)})));

  // Under a new id, its seats are not sold a second time.
  activate({taken_over_by("next season"), shifted(kSplitOff, 2min)});
  EXPECT_EQ(d.ask(hold_of(3, {leg_of(kSplitOff, 1, 2)})).error().code, refusal_code::not_on_sale);
}

TEST_F(catalog_change, a_train_that_has_ended_early_does_not_go_on_under_a_new_id) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 1)});
  ASSERT_TRUE(d.ask(shorten_departure{{kMorning, kToday}, stop_index{0}, stop_index{1}, {}}));
  d.clock.advance(sold.routes[0].sold.to.at + 1min - d.clock.now());
  activate({taken_over_by("next season")});
  EXPECT_EQ(order(1).tickets[0].departure.service, kSplitOff);
  EXPECT_EQ(notices(), 0);
  auto const rest = d.ask(hold_of(2, {leg_of(kSplitOff, 2, 3)}));
  ASSERT_FALSE(rest);
  EXPECT_EQ(rest.error().code, refusal_code::not_served);
}

TEST_F(catalog_change, a_cancelled_train_stays_cancelled_under_a_new_id_after_its_time) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 3)});
  ASSERT_TRUE(d.ask(cancel_departure{{kMorning, kToday}, {}}));
  d.run_timers();
  d.clock.advance(sold.routes[0].sold.to.at + 1min - d.clock.now());
  auto const notices_before = notices();
  activate({taken_over_by("next season")});
  EXPECT_EQ(d.seats.find({kMorning, kToday}), nullptr);
  EXPECT_NE(d.seats.find({kSplitOff, kToday}), nullptr);
  EXPECT_EQ(notices(), notices_before);
}

TEST_F(catalog_change, a_train_that_keeps_its_old_stops_shows_no_free_seats) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 2)});
  d.clock.advance(sold.routes[0].sold.from.at + 10min - d.clock.now());
  activate({without_stop(2)});
  auto const* const counts = d.seats.find({kMorning, kToday});
  ASSERT_NE(counts, nullptr);
  EXPECT_EQ(counts->free({}, stop_index{1}, stop_index{2}).value_or(0), 0);
  EXPECT_TRUE(counts->status()->sales_closed);

  activate({});
  EXPECT_EQ(free_seats({kMorning, kToday}, 1, 2), kSeats - 1);
  EXPECT_EQ(d.seats.find({kMorning, kToday})->status(), nullptr);
}

TEST_F(catalog_change, a_train_that_keeps_its_old_times_shows_no_free_seats) {
  auto const sold = buy(1, {leg_of(kMorning, 0, 2)});
  d.clock.advance(sold.routes[0].sold.from.at + 10min - d.clock.now());
  activate({shifted(kMorning, 45min)});
  EXPECT_EQ(d.seats.find({kMorning, kToday})->free({}, stop_index{1}, stop_index{2}).value_or(0),
            0);

  activate({});
  EXPECT_EQ(free_seats({kMorning, kToday}, 1, 2), kSeats - 1);
}

TEST_F(catalog_change, following_resumes_from_a_snapshot) {
  buy(1, {leg_of(kMorning, 0, 3, kDay), leg_of(kMorning, 0, 3, kDay + 1)});
  auto const next = version({shifted(kMorning, 1h)});
  begin(next, conflict_policy::refuse);
  ASSERT_TRUE(d.ask(follow_catalog{}));

  auto restarted = test::reloaded(world, d.machine);
  restarted.use_catalog(next);
  while (restarted.is_following()) {
    auto const step =
        restarted.decide({{}, restarted.next_due()->body}, d.clock.now())->happened.value();
    for (auto const& each : step.events) {
      auto const* const affected = std::get_if<order_affected>(&each);
      EXPECT_FALSE(affected != nullptr && affected->notifies) << "a second notice";
    }
    restarted.apply(step);
  }
  d.run_timers();
  EXPECT_EQ(restarted.state_root(), d.machine.state_root());
  EXPECT_EQ(events<order_affected>().size(), 2U);
  EXPECT_EQ(notices(), 1);
}

TEST_F(catalog_change, is_refused_for_an_outdated_parent_or_another_currency) {
  buy(1, {leg_of(kMorning, 0, 3, kDay)});
  activate({});
  EXPECT_EQ(d.machine.decide_activation({version({}), {}, {}}, d.clock.now()).error().code,
            refusal_code::catalog_outdated);
  auto const in_euros = version({[](timetable& t) { t.money = currency{{'E', 'U', 'R'}}; }});
  EXPECT_EQ(d.machine.preview(*in_euros, d.clock.now()).error(),
            (refusal{refusal_code::invalid_field, "currency"}));
}

}  // namespace
}  // namespace chepiao::catalog_tests
