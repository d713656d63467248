// Reports against the engine's ledger, over random histories of many days. Products and vouchers
// are in the simulator: sim/products/report_check.cc.

#include <chrono>
#include <set>
#include <variant>

#include <gtest/gtest.h>

#include "test/back_office/reports/ledger_comparison.h"
#include "test/sales/engine/memory_archive.h"
#include "test/support/seeded_rng.h"

namespace chepiao::reports::ledger_tests {
namespace {

using namespace std::chrono_literals;
using test::column_sum;
using test::kToday;

constexpr auto kBuyer = account_id{1};
constexpr auto kClerk = account_id{2};
constexpr auto kAllDays = day_range{kToday, kToday + 60};

// Buyers, staff and a card provider who act at random. Most refusals are expected.
class random_business {
 public:
  random_business(test::small_world const& world, std::uint64_t seed)
      : engine{world}, schedule_{world.schedule}, rng_{seed} {}

  void step() {
    wait(milliseconds{rng_.below(15) == 0 ? rng_.below(32'400'000) : rng_.below(240'000)});
    auto const choice = rng_.below(100);
    choice < 30   ? buy()
    : choice < 42 ? wait_for_seats()
    : choice < 58 ? change()
    : choice < 74 ? refund()
    : choice < 77 ? ask(cancel_order{any_order(), kBuyer})
    : choice < 79 ? disrupt()
    : choice < 83 ? receive_late_payment()
    : choice < 92 ? reverse()
                  : settle();
    engine.run_timers();
  }

  // Each timer runs when it is due, as in a running server, and so on the day that it belongs to.
  void wait(milliseconds time) {
    auto const end = engine.clock.now() + time;
    while (engine.clock.now() < end) {
      auto const due = engine.machine.next_due();
      auto const next = due ? std::clamp(due->at, engine.clock.now(), end) : end;
      engine.clock.advance(next - engine.clock.now());
      engine.run_timers();
    }
  }

  test::desk engine;

 private:
  template <typename Integer>
  Integer below(Integer bound) {
    return static_cast<Integer>(rng_.below(static_cast<std::uint64_t>(bound)));
  }
  void ask(command_body body) { std::ignore = engine.ask(std::move(body)); }
  order_id any_order() {
    return {0, next_order_ - below(std::min<std::uint64_t>(next_order_, 25))};
  }
  departure_id any_departure() {
    return {service_id{below(2U)}, schedule_.today(engine.clock.now()) + below(3)};
  }
  leg_request any_leg() {
    auto const from = below<std::uint16_t>(3);
    auto const departure = any_departure();
    return test::leg_of(departure.service, from,
                        static_cast<std::uint16_t>(from + 1 + below(3 - from)), departure.day,
                        place_class_id{below<std::uint8_t>(2)});
  }
  std::vector<std::uint8_t> some_tickets() {
    return below(2) == 0 ? std::vector<std::uint8_t>{} : std::vector{below<std::uint8_t>(2)};
  }

  void pay(result<order_view> const& order) {
    if (!order) {
      return;
    }
    auto const payment = payment_id{1, order->order.low};
    auto const way = below(10);
    if (way < 2) {
      ask(pay_order{order->order, kBuyer, payment_method::sandbox});
    } else if (way < 4) {
      ask(pay_order{order->order, {}, payment_method::counter, payment, kClerk});
    } else if (way < 9 &&
               engine.ask(begin_payment{order->order, kBuyer, payment_method::stripe, payment})) {
      way < 8 ? receive(payment) : late_.push_back(payment);
    }
  }
  void receive(payment_id id) {
    if (auto const payment = engine.machine.find_payment(id, kBuyer)) {
      ask(take_payment{id, payment->amount, {}, to_text(id)});
      received_.emplace_back(id, payment->amount);
    }
  }
  void receive_late_payment() {
    for (auto const id : std::exchange(late_, {})) {
      receive(id);
    }
  }

  void buy() {
    auto hold = test::hold_of(++next_order_, {any_leg()}, 1 + below(3U));
    hold.channel = sales_channel{below<std::uint8_t>(3)};
    pay(engine.ask(hold));
  }
  void wait_for_seats() {
    auto const leg = any_leg();
    auto const party = test::hold_of(++next_order_, {}, 1 + below(3U));
    pay(engine.ask(join_waitlist{.order = party.order,
                                 .account = kBuyer,
                                 .wishes = {{leg.departure, leg.from, leg.to, leg.place_class},
                                            {leg.departure, leg.from, leg.to, place_class_id{1}}},
                                 .passengers = party.passengers}));
    if (below(5) == 0) {
      ask(cancel_order{party.order, kBuyer});
    }
  }
  // Mostly between the same stations, which the rules ask for near the departure.
  void change() {
    auto const old = engine.machine.find_order(any_order());
    if (!old || old->tickets.empty()) {
      return;
    }
    auto leg = any_leg();
    leg.from = old->tickets.front().from;
    leg.to = old->tickets.front().to;
    pay(engine.ask(change_tickets{old->order, kBuyer, some_tickets(), {0, ++next_order_}, leg}));
  }
  void refund() {
    auto request = refund_tickets{any_order(), kBuyer, some_tickets()};
    request.waived = below(4) == 0 ? std::optional{fee_waiver{kClerk}} : std::nullopt;
    ask(request);
  }
  void disrupt() {
    auto const departure = any_departure();
    auto const others = std::vector{any_departure()};
    below(2) == 0 ? ask(cancel_departure{departure, others})
                  : ask(shorten_departure{departure, stop_index{0}, stop_index{2}, {}});
  }

  std::pair<payment_id, minor_units> any_payment() {
    // Older ones are mostly archived.
    auto const newest = std::min<std::size_t>(received_.size(), below(2) == 0 ? 6 : 60);
    return newest == 0 ? decltype(any_payment()){}
                       : received_[received_.size() - 1 - below(newest)];
  }
  void reverse() {
    auto const [id, amount] = any_payment();
    ask(test::archive_of(engine.history)
            .complete(record_reversal{payment_method::stripe,
                                      to_text(id),
                                      {},
                                      {.kind = reversal_kind::dispute,
                                       .state = reversal_state{below<std::uint8_t>(4)},
                                       .reference = "dispute",
                                       .amount = amount,
                                       .as_of = engine.clock.now()}}));
  }
  // As the reconciler does, a refund is reduced by what the buyer already has from reversals.
  void settle() {
    for (auto const& [id, amount] : received_) {
      for (auto const covered : {count(amount) / 2, std::int64_t{0}}) {
        ask(settle_payout{id, 1, "refund", {}, minor_units{covered}});
      }
    }
  }

  timetable const& schedule_;
  test::seeded_rng rng_;
  std::uint64_t next_order_ = 1;
  std::vector<payment_id> late_;
  std::vector<std::pair<payment_id, minor_units>> received_;
};

// The history as release 0.1.0 would have written it, followed by the upgrade.
std::vector<record> with_routes_last(std::vector<record> history) {
  auto upgrade = record{.at = history.back().at, .identity = {}, .result = {}, .events = {}};
  for (auto& entry : history) {
    for (auto& each : entry.events) {
      if (auto* const opened = std::get_if<departure_opened>(&each); opened && opened->route) {
        upgrade.events.emplace_back(departure_described{opened->departure, *opened->route});
        opened->route.reset();
      } else if (auto* const waiting = std::get_if<order_waitlisted>(&each)) {
        std::ranges::for_each(waiting->wishes, [](waiting_wish& wish) { wish.leg.reset(); });
      }
    }
  }
  history.push_back(std::move(upgrade));
  return history;
}

TEST(report_totals, equal_the_ledger_on_every_day_of_random_histories) {
  auto const world = test::report_world();
  auto moved = std::set<std::string_view>{};  // figures that were not zero in some history
  auto restored = 0;
  for (auto seed = std::uint64_t{1}; seed <= 8 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    auto business = random_business{world, seed};
    auto const& history = business.engine.history;
    auto sums = test::reported_history{test::snapshot_of(world)};
    for (auto step = 1; step <= 600; ++step) {
      business.step();
      if (step % 5 == 0) {
        sums.follow(history);
        sums.build(report_kind::origin_destination, kAllDays);  // keeps its cache in use
      }
      if (step % 250 == 0) {
        sums.restart();
      }
    }
    business.wait(6 * 24h);  // until every train has run and every day is closed
    sums.follow(history);
    EXPECT_EQ(test::ledger_comparison(sums, history, kAllDays).differences(), "");
    for (auto const& each : history) {
      auto const* const back = std::get_if<payment_restored>(&each.events.front());
      restored += back != nullptr && !back->what.row.reversals.empty() ? 1 : 0;
    }

    auto const old_history = with_routes_last(history);
    auto upgraded = test::reported_history{test::snapshot_of(world)};
    upgraded.follow(std::span{old_history}.first(history.size()));
    EXPECT_EQ(upgraded.build(report_kind::origin_destination, kAllDays).page.rows.size(), 1U);
    upgraded.follow(old_history);
    for (auto const& report : report_definitions()) {
      auto const expected = sums.build(report.kind, kAllDays);
      EXPECT_EQ(test::table_text(upgraded.build(report.kind, kAllDays).page),
                test::table_text(expected.page))
          << report.name;
      for (auto const& field : expected.totals.fields) {
        if (column_sum(expected.totals, field.name) != 0) {
          moved.insert(field.name);
        }
      }
    }
  }
  EXPECT_GT(restored, 0) << "no archived payment came back with its reversals";
  for (auto const* const figure : {"change_difference", "change_fees", "refund_fees", "reversals",
                                   "late_payments", "served", "expired", "withdrawn"}) {
    EXPECT_TRUE(moved.contains(figure)) << figure;
  }
}

test::small_world product_world() {
  auto world = test::report_world();
  world.prices.categories = {{.name = {"senior", "老年", "Senior"}, .percent = 70}};
  world.products = product_book::parse(R"(
    product = [
      { code = "bike", kind = "extra", amount = 3000, capacity = 2 },
      { code = "three", kind = "pass", amount = 50000, rides = 3, valid_days = 4, refund_fee_percent = 10 },
      { code = "gift", kind = "gift_card", amount = 25000 },
    ])",
                                       "products.toml");
  return world;
}

TEST(product_reports, show_each_product_at_its_own_tax_rate) {
  auto const world = product_world();
  auto sales = test::desk{world};
  auto const pay = [&](command_body order) {
    auto const id = sales.ask(std::move(order)).value().order;
    ASSERT_TRUE(sales.ask(pay_order{id, kBuyer, payment_method::sandbox}));
  };
  auto hold = test::hold_of(1, {test::leg_of(service_id{0}, 0, 1, kToday + 10)});
  hold.passengers.front().category = "senior";
  pay(hold);
  pay(change_extras{hold.order, kBuyer, {0, 2}, {{0, {{"bike"}}}}});
  pay(order_card{{0, 3}, kBuyer, "three", test::hold_of(3, {}).passengers.front()});
  pay(order_card{{0, 4}, kBuyer, "gift"});

  auto catalog = test::snapshot_of(world);
  catalog.content.invoice_terms =
      "[seller]\nname = 'Rail'\n[[tax]]\nfrom = 2020-01-01\npermille = 0\n"
      "[[tax]]\nfrom = 2020-01-01\npermille = 200\nproducts = ['bike']\n";
  auto sums = test::reported_history{std::move(catalog)};
  sums.follow(sales.history);
  auto const today = day_range{kToday, kToday};
  EXPECT_EQ(test::table_text(sums.build(report_kind::products, today).page),
            "three pass 1 50000 0\nstandard fare 1 7025 0\nbike extra 1 3000 0\n"
            "gift gift_card 1 0 25000\n");
  auto const by_type = report_request{report_kind::products, today, {}, grouping::passenger_type};
  EXPECT_EQ(test::table_text(sums.build(by_type).page), "adult 0 50000\nsenior 1 10025\n");
  EXPECT_EQ(column_sum(sums.build(report_kind::sales, today).totals, "changed_tickets"), 0);
  EXPECT_EQ(test::table_text(sums.tax_with_tests(today).page),
            "2026-11-22 2026-11-22 0 57025 57025 0 CN\n"
            "2026-11-22 2026-11-22 200 3000 2500 500 CN\n");
}

TEST(product_reports, tax_the_standard_fare_and_the_fee_of_a_pass_as_invoices_do) {
  auto const world = product_world();
  auto sales = test::desk{world};
  auto const hold = test::hold_of(1, {test::leg_of(service_id{0}, 0, 1, kToday + 10)});
  auto const pass = order_card{{0, 3}, kBuyer, "three", hold.passengers.front(), kToday + 1};
  for (auto const& order : {command_body{hold}, command_body{pass}}) {
    auto const id = sales.ask(order).value().order;
    ASSERT_TRUE(sales.ask(pay_order{id, kBuyer, payment_method::sandbox}));
  }
  ASSERT_TRUE(sales.ask(refund_tickets{pass.order, kBuyer, {}}));

  auto catalog = test::snapshot_of(world);
  catalog.content.invoice_terms =
      "[seller]\nname = 'Rail'\n[[tax]]\nfrom = 2020-01-01\npermille = 0\n"
      "[[tax]]\nfrom = 2020-01-01\npermille = 200\nproducts = ['standard', 'three']\n";
  auto sums = test::reported_history{std::move(catalog)};
  sums.follow(sales.history);
  auto const tax = sums.tax_with_tests({kToday, kToday});
  ASSERT_EQ(tax.page.rows.size(), 1U) << test::table_text(tax.page);
  EXPECT_TRUE(test::table_text(tax.page).starts_with("2026-11-22 2026-11-22 200 "));
}

}  // namespace
}  // namespace chepiao::reports::ledger_tests
