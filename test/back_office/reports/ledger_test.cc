// Reports against the engine's ledger, over random histories of many days.

#include <chrono>
#include <map>
#include <set>
#include <variant>

#include <gtest/gtest.h>

#include "back_office/reports/dashboard_sums.h"
#include "sales/booking/ledger.h"
#include "test/back_office/reports/reported_history.h"
#include "test/sales/engine/audited.h"
#include "test/sales/engine/memory_archive.h"
#include "test/support/seeded_rng.h"

namespace chepiao::reports::ledger_tests {
namespace {

using namespace std::chrono_literals;
using test::column_sum;
using test::kToday;

constexpr auto kBuyer = account_id{1};
constexpr auto kClerk = account_id{2};
constexpr auto kPromoCode = "TENTH";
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

  // Requires product_world().
  void step_with_products() {
    has_products_ = true;
    auto const choice = rng_.below(100);
    choice < 55   ? step()
    : choice < 67 ? buy_card()
    : choice < 77 ? ride_with_pass()
    : choice < 91 ? change_extras_of_a_ticket()
    : choice < 93 ? swap_coaches()
    : choice < 98 ? give_goodwill()
                  : ask(void_voucher{any_voucher(), kClerk});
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
    for (auto n = std::uint64_t{2}; has_products_ && below(2) == 0; ++n) {
      ask(redeem_voucher{order->order, kBuyer, any_voucher(), {n, order->order.low}});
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
    if (has_products_) {
      hold.legs.front().product = below(2) == 0 ? "saver" : "";
      hold.passengers.front().category = below(3) == 0 ? "senior" : "";
      hold.passengers.back().extras = some_extras();
      hold.promo = some_promo();
    }
    pay(engine.ask(hold));
  }

  std::optional<promo_claim> some_promo() {
    return has_products_ && below(3) == 0 ? std::optional{promo_claim{.code = kPromoCode}}
                                          : std::nullopt;
  }
  std::vector<extra_request> some_extras() {
    auto out = std::vector<extra_request>{};
    for (auto const* const code : {"bike", "bag"}) {
      if (below(2) == 0) {
        out.push_back({code});
      }
    }
    return out;
  }
  // Of a recent gift card, refund or goodwill.
  voucher_id any_voucher() {
    for (auto tries = 0; tries < 10; ++tries) {
      auto const order = engine.machine.find_order(any_order());
      if (order && order->vouchers.voucher != voucher_id{}) {
        return order->vouchers.voucher;
      }
    }
    return voucher_from((goodwill_ - below(2U)) << 2U, false);
  }
  void give_goodwill() {
    ask(issue_voucher{voucher_from(++goodwill_ << 2U, false), minor_units{1 + below(30'000)},
                      kClerk});
  }
  void buy_card() {
    auto const buyer = test::hold_of(++next_order_, {});
    auto request = order_card{.order = buyer.order, .account = kBuyer, .product = "gift"};
    if (below(2) == 0) {
      request.product = "three";
      request.holder = holder_ = buyer.passengers.front();
      holder_.pass = request.order;
    }
    pay(engine.ask(request));
  }
  void ride_with_pass() {
    auto hold = test::hold_of(++next_order_, {any_leg()});
    hold.passengers = {holder_};
    hold.passengers.front().extras = some_extras();
    pay(engine.ask(hold));
  }
  void change_extras_of_a_ticket() {
    auto const old = any_order();
    pay(engine.ask(change_extras{old, kBuyer, {0, ++next_order_}, {{0, some_extras()}}}));
  }
  void swap_coaches() {
    ask(restock_departure{any_departure(), below(2) == 0 ? "G9" : "G17", {any_departure()}});
  }
  void wait_for_seats() {
    auto const leg = any_leg();
    auto const party = test::hold_of(++next_order_, {}, 1 + below(3U));
    pay(engine.ask(join_waitlist{.order = party.order,
                                 .account = kBuyer,
                                 .wishes = {{leg.departure, leg.from, leg.to, leg.place_class},
                                            {leg.departure, leg.from, leg.to, place_class_id{1}}},
                                 .passengers = party.passengers,
                                 .promo = some_promo()}));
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
    request.as_credit = has_products_ && below(3) == 0;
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
  bool has_products_ = false;
  std::uint64_t goodwill_ = 1;
  passenger_ref holder_{passenger_id{1}, document_hash{1}};  // of the latest pass
  std::vector<payment_id> late_;
  std::vector<std::pair<payment_id, minor_units>> received_;
};

std::int64_t balance_of(day_closed const& books, ledger_account account) {
  auto const line =
      std::ranges::find(books.balances, std::to_underlying(account), &day_closed::line::account);
  return line == books.balances.end() ? 0 : count(line->balance);
}

// Returns the last books.
day_closed expect_each_closed_day(test::reported_history& sums, std::span<record const> history) {
  auto last = day_closed{};
  for (auto const& entry : history) {
    for (auto const& each : entry.events) {
      if (auto const* const books = std::get_if<day_closed>(&each)) {
        auto const totals = sums.build(report_kind::revenue, {books->day, books->day}).totals;
        auto const moved = [&](ledger_account account) {
          return balance_of(*books, account) - balance_of(last, account);
        };
        SCOPED_TRACE(to_text(books->day));
        EXPECT_EQ(column_sum(totals, "revenue"), moved(ledger_account::revenue));
        EXPECT_EQ(column_sum(totals, "fees"), moved(ledger_account::fees));
        EXPECT_EQ(column_sum(totals, "reversals"), -moved(ledger_account::reversals));
        auto const vouchers = sums.build(report_kind::vouchers, {books->day, books->day}).totals;
        EXPECT_EQ(column_sum(vouchers, "outstanding"),
                  balance_of(*books, ledger_account::vouchers));
        EXPECT_EQ(column_sum(vouchers, "voided") - column_sum(vouchers, "goodwill"),
                  moved(ledger_account::goodwill));
        last = *books;
      }
    }
  }
  return last;
}

void expect_every_view_to_add_up(test::reported_history& sums, day_closed const& books) {
  auto const revenue = balance_of(books, ledger_account::revenue);
  // Counted by another fold, from the tickets that are still valid.
  auto const tickets =
      column_sum(sums.build(report_kind::segment_load, kAllDays).totals, "tickets");
  for (auto const kind : {report_kind::sales, report_kind::origin_destination}) {
    for (auto const by : definition_of(kind).groupings) {
      for (auto const period : {period_length::day, period_length::week, period_length::month}) {
        auto const report =
            sums.build({.kind = kind, .days = kAllDays, .period = period, .by = by});
        for (auto const* const table : {&report.totals, &report.series, &report.page}) {
          EXPECT_EQ(column_sum(*table, "revenue"), revenue);
          EXPECT_EQ(column_sum(*table, "tickets"), tickets);
        }
      }
    }
  }
  for (auto const by : definition_of(report_kind::products).groupings) {
    auto const report = sums.build({.kind = report_kind::products, .days = kAllDays, .by = by});
    EXPECT_EQ(column_sum(report.page, "revenue"), revenue);
    EXPECT_EQ(column_sum(report.series, "revenue"), revenue);
    EXPECT_EQ(column_sum(report.totals, "tickets"), tickets);
  }
  EXPECT_EQ(column_sum(sums.build(report_kind::tax, kAllDays).page, "income"),
            revenue + balance_of(books, ledger_account::fees));
  auto const waitlist = sums.build(report_kind::unmet_demand, kAllDays);
  for (auto const* const figure : {"unmet", "requested", "waiting"}) {
    EXPECT_EQ(column_sum(waitlist.page, figure), column_sum(waitlist.totals, figure));
  }
  EXPECT_EQ(column_sum(waitlist.totals, "waiting"), 0);
  auto by_quarter = minor_units{};
  for (auto const& quarter : sums.store->read([](sql::connection& db) {
         return sales_by_quarter(db, {}, instant{}, instant::max());
       })) {
    by_quarter += quarter.sum.revenue;
  }
  EXPECT_EQ(count(by_quarter), revenue);
}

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
    auto const books = expect_each_closed_day(sums, history);
    expect_every_view_to_add_up(sums, books);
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
      { code = "saver", percent = 60, capacity = 4 },
      { code = "bike", kind = "extra", amount = 3000, capacity = 2 },
      { code = "bag", kind = "extra", amount = 701 },
      { code = "three", kind = "pass", amount = 50000, rides = 3, valid_days = 4, refund_fee_percent = 10 },
      { code = "gift", kind = "gift_card", amount = 25000 },
    ]
    discounts = { group = [{ passengers_min = 3, percent = 15 }] })",
                                       "products.toml");
  return world;
}

TEST(report_totals, equal_the_ledger_with_products_and_vouchers) {
  auto const world = product_world();
  auto seen = std::set<std::string>{};  // kinds of products, and figures that were not zero
  for (auto seed = std::uint64_t{1}; seed <= 4 && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    auto business = random_business{world, seed};
    ASSERT_TRUE(business.engine.ask(
        create_promo_code{kPromoCode, {.percent_off = 10, .money = {}, .max_uses = 40}}));
    auto const& history = business.engine.history;
    auto sums = test::reported_history{test::snapshot_of(world)};
    for (auto step = 1; step <= 900; ++step) {
      business.step_with_products();
      if (step % 10 == 0) {
        sums.follow(history);
      }
    }
    business.wait(20 * 24h);  // until every card is closed, too
    sums.follow(history);
    expect_every_view_to_add_up(sums, expect_each_closed_day(sums, history));
    test::expect_clean(history);

    auto const products = sums.build(report_kind::products, kAllDays);
    auto const vouchers = sums.build(report_kind::vouchers, kAllDays).totals;
    EXPECT_EQ(column_sum(products.page, "gift_cards"), column_sum(vouchers, "gift_cards"));
    for (auto const& row : products.page.rows) {
      seen.insert(std::get<report_label>(row.at(1)).code);
    }
    for (auto const& field : vouchers.fields) {
      if (column_sum(vouchers, field.name) != 0) {
        seen.emplace(field.name);
      }
    }
  }
  EXPECT_EQ(seen, (std::set<std::string>{"fare", "extra", "pass", "pass_ride", "gift_card",
                                         "gift_cards", "goodwill", "credited", "returned",
                                         "redeemed", "voided", "outstanding"}));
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
  EXPECT_EQ(test::table_text(sums.build(report_kind::tax, today).page),
            "2026-11-22 2026-11-22 0 57025 57025 0\n2026-11-22 2026-11-22 200 3000 2500 500\n");
}

}  // namespace
}  // namespace chepiao::reports::ledger_tests
