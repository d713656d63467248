// What each report says about a few sales. A segment of second class costs 100.37.

#include <chrono>
#include <map>

#include <gtest/gtest.h>

#include "back_office/reports/report_file.h"
#include "test/back_office/reports/reported_history.h"
#include "test/sales/read_model/changed_booking.h"

namespace chepiao::reports::report_tests {
namespace {

using namespace std::chrono_literals;
using test::kToday;
using test::table_text;

constexpr auto kBuyer = account_id{1};
constexpr auto kTravelDay = kToday + 12;  // early enough for refunds without a fee
constexpr auto kSaleDays = day_range{kToday, kToday + 1};

class report_contents : public testing::Test {
 protected:
  static catalog_snapshot with_tax(test::small_world const& world) {
    auto out = test::snapshot_of(world);
    out.content.invoice_terms =
        "[seller]\nname = 'Rail'\n[[tax]]\nfrom = 2020-01-01\npermille = 90\n"
        "[[tax]]\nfrom = 2026-11-23\npermille = 200\n";
    return out;
  }
  void buy(std::uint64_t n,
           std::uint32_t train,
           std::uint16_t from,
           std::uint16_t to,
           std::size_t people) {
    auto const leg = test::leg_of(service_id{train}, from, to, kTravelDay);
    ASSERT_TRUE(engine.ask(test::hold_of(n, {leg}, people)));
    ASSERT_TRUE(engine.ask(pay_order{{0, n}, kBuyer, payment_method::sandbox}));
  }
  // Two orders today; tomorrow a third, and one ticket of the first is refunded.
  void SetUp() override {
    buy(1, 0, 0, 2, 3);
    buy(2, 0, 1, 3, 2);
    engine.clock.advance(24h);
    engine.run_timers();
    buy(3, 1, 0, 1, 1);
    ASSERT_TRUE(engine.ask(refund_tickets{{0, 1}, kBuyer, {0}}));
    sums.follow(engine.history);
  }

  test::small_world world = test::report_world();
  test::desk engine{world};
  test::reported_history sums{with_tax(world)};
};

TEST_F(report_contents, rank_station_pairs_and_filter_them) {
  auto request = report_request{
      .kind = report_kind::origin_destination, .days = kSaleDays, .by = grouping::pair};
  EXPECT_EQ(table_text(sums.build(request).page), "A C 2 1 40148\nB D 2 0 40148\nA B 1 0 10037\n");
  request.origins = {station_id{0}};
  request.sort = "revenue";
  auto const from_a = sums.build(request);
  EXPECT_EQ(table_text(from_a.page), "A B 1 0 10037\nA C 2 1 40148\n");
  EXPECT_EQ(table_text(from_a.totals), "3 1 50185\n");
}

TEST_F(report_contents, take_back_tax_at_the_rate_of_the_sale) {
  EXPECT_EQ(table_text(sums.tax_with_tests(kSaleDays).page),
            "2026-11-22 2026-11-22 90 100370 92083 8287 CN\n"
            "2026-11-23 2026-11-23 90 -20074 -18417 -1657 CN\n"
            "2026-11-23 2026-11-23 200 10037 8364 1673 CN\n");
}

TEST_F(report_contents, show_load_by_departure_and_by_segment) {
  auto request = report_request{.kind = report_kind::segment_load,
                                .days = {kTravelDay, kTravelDay},
                                .by = grouping::departure};
  EXPECT_EQ(table_text(sums.build(request).page),
            "2026-12-04 G9 A D 4 8 500 333 0-20261204\n2026-12-04 G17 A D 1 8 125 41 1-20261204\n");
  request.train = "ｇ１７";
  auto const one_train = sums.build(request);
  EXPECT_EQ(one_train.page.rows.size(), 1U);
  EXPECT_EQ(table_text(one_train.totals), "41 1 0 1\n");
  request.departure = {service_id{0}, kTravelDay};
  request.place_class = world.class_called("second");
  EXPECT_EQ(table_text(sums.build(request).page), "A B 2 5 400\nB C 4 5 800\nC D 2 5 400\n");
}

TEST_F(report_contents, count_empty_departures_in_the_load) {
  auto request = report_request{.kind = report_kind::segment_load,
                                .days = {kTravelDay + -1, kTravelDay},
                                .by = grouping::departure};
  request.train = "G9";
  auto const both = sums.build(request);
  EXPECT_EQ(table_text(both.totals), "166 2 0 4\n");
  EXPECT_EQ(table_text(both.page),
            "2026-12-04 G9 A D 4 8 500 333 0-20261204\n2026-12-03 G9 A D 0 8 0 0 0-20261203\n");
}

TEST_F(report_contents, tell_agency_prepayments_from_cash) {
  constexpr auto kPayer = account_id{7};
  for (auto const n :
       {std::uint64_t{4}, std::uint64_t{7}}) {  // a task's payment begins with its payer
    ASSERT_TRUE(engine.ask(test::hold_of(n, {test::leg_of(service_id{1}, 1, 2, kTravelDay)})));
    ASSERT_TRUE(engine.ask(pay_order{{0, n}, {}, payment_method::counter, {n, 1}, kPayer}));
  }
  sums.follow(engine.history);
  auto const report = sums.build({.kind = report_kind::channels,
                                  .days = kSaleDays,
                                  .by = grouping::method,
                                  .offset = 1,
                                  .limit = 2});
  EXPECT_EQ(table_text(report.page),
            "counter 1 10037 1 10037 0 0\nagency_prepaid 1 10037 1 10037 0 0\n");
}

TEST(report_of_a_booking, takes_back_changed_tickets_and_books_a_rebooking_as_it_was_paid) {
  auto const world = test::report_world();
  auto sums = test::reported_history{test::snapshot_of(world)};
  auto records = test::changed_booking::history(test::changed_booking::rebook_payment);
  std::get<payment_captured>(records.back().events[0]).method = payment_method::stripe;
  for (auto n = std::size_t{1}; n <= records.size(); ++n) {
    sums.follow(std::span{records}.first(n));
  }
  auto const day = world.schedule.today(test::kMorning);
  auto const report =
      sums.build({.kind = report_kind::channels, .days = {day, day}, .by = grouping::method});
  EXPECT_EQ(table_text(report.page), "sandbox 3 300 1 300 100 5\nstripe 1 100 0 0 0 0\n");
}

// Record by record, so that what the fold remembers of an order is stored in between.
report report_of(std::vector<record> const& records, report_kind kind, grouping by) {
  auto const world = test::report_world();
  auto sums = test::reported_history{test::snapshot_of(world)};
  for (auto n = std::size_t{1}; n <= records.size(); ++n) {
    sums.follow(std::span{records}.first(n));
  }
  auto const day = world.schedule.today(test::kMorning);
  return sums.build({.kind = kind, .days = {day, day}, .by = by});
}

TEST(report_of_a_booking, shows_the_tickets_that_changes_add) {
  auto const totals =
      report_of(test::changed_booking::history(), report_kind::sales, grouping::period).totals;
  ASSERT_NE(std::ranges::find(totals.fields, "net_change_tickets", &report_field::name),
            totals.fields.end());
  EXPECT_EQ(test::column_sum(totals, "sold_tickets"), 3);
  EXPECT_EQ(test::column_sum(totals, "refunded_tickets"), 3);
  EXPECT_EQ(test::column_sum(totals, "net_change_tickets"), 2) << "a third leg, and a rebooking";
  EXPECT_EQ(test::column_sum(totals, "tickets"), 2);
}

TEST(report_of_a_booking, counts_free_refunds_for_a_disruption_until_it_is_settled) {
  namespace booking = test::changed_booking;
  // Refunded tickets as "disruption/requested", after these further records.
  auto const causes = [](booking::step last, std::vector<std::vector<event>> const& more) {
    auto records = booking::history(last);
    for (auto const& events : more) {
      records.push_back(test::record_of(events));
    }
    auto counts = std::map<std::string, std::int64_t>{};
    auto const refunds = report_of(records, report_kind::refunds, grouping::cause);
    for (auto const& row : refunds.page.rows) {
      counts[std::get<report_label>(row.at(0)).code] = std::get<std::int64_t>(row.at(1));
    }
    return std::to_string(counts["disruption"]) + "/" + std::to_string(counts["requested"]);
  };
  auto const refund = [](std::uint64_t n, std::uint8_t ticket, std::int64_t fee = 0) {
    return tickets_refunded{
        test::order_number(n), {ticket}, minor_units{100 - fee}, minor_units{fee}};
  };
  auto const freed = order_affected{test::order_number(1), order_change::delayed, {0}, {0}};
  auto const only_late = order_affected{test::order_number(1), order_change::delayed, {0}, {}};
  EXPECT_EQ(causes(booking::simple_change, {{freed}, {refund(1, 0), refund(2, 0)}}), "2/0");
  EXPECT_EQ(causes(booking::simple_change, {{freed}, {refund(1, 0)}, {refund(2, 0)}}), "1/1");
  EXPECT_EQ(causes(booking::simple_change, {{only_late}, {refund(1, 0)}}), "0/1");
  EXPECT_EQ(causes(booking::loss, {{refund(2, 0)}}), "2/0") << "the return of a cancelled train";
  EXPECT_EQ(causes(booking::loss, {{refund(2, 0, 5)}}), "1/1") << "it had a fee";
  EXPECT_EQ(causes(booking::joint_refund, {}), "1/2") << "the lost ticket was rebooked";
}

TEST_F(report_contents, keep_currencies_apart) {
  buy(4, 1, 0, 1, 2);
  for (auto& each : engine.history.at(engine.history.size() - 2).events) {
    std::get<order_reserved>(each).money = {{'E', 'U', 'R'}};
  }
  sums.follow(engine.history);
  auto request =
      report_request{.kind = report_kind::sales, .days = kSaleDays, .by = grouping::train};
  auto const in_yuan = sums.build(request);
  EXPECT_EQ(in_yuan.currencies.size(), 2U);
  EXPECT_EQ(table_text(in_yuan.page), "G9 4 1 80296\nG17 1 0 10037\n");
  EXPECT_EQ(test::column_sum(in_yuan.totals, "revenue"), 90'333);
  request.money = in_yuan.currencies.back();
  EXPECT_EQ(table_text(sums.build(request).page), "G17 2 0 20074\n");
}

TEST_F(report_contents, sum_up_the_rows_that_a_file_leaves_out) {
  auto const request = report_request{
      .kind = report_kind::origin_destination, .days = kSaleDays, .by = grouping::pair, .limit = 1};
  auto const file =
      render_report(request, sums.build(request),
                    {sheets::format::csv, sheets::language::en, {}, sums.folder.path()});
  EXPECT_TRUE(file.value().bytes.ends_with(
      "A,C,2,1,401.48\r\nAll others (not listed),,3,0,501.85\r\nTotal,,5,1,903.33\r\n"))
      << file.value().bytes;
}

TEST(report_periods, are_cut_to_the_range) {
  auto const texts = [](char const* from, char const* until, period_length length) {
    auto out = std::string{};
    for (auto const each :
         periods_of({parse_service_day(from).value(), parse_service_day(until).value()}, length)) {
      out += range_text(each) + "; ";
    }
    return out;
  };
  EXPECT_EQ(texts("2026-12-27", "2027-01-05", period_length::week),
            "2026-12-27; 2026-12-28 – 2027-01-03; 2027-01-04 – 2027-01-05; ");
  EXPECT_EQ(texts("2028-01-31", "2028-03-01", period_length::month),
            "2028-01-31; 2028-02-01 – 2028-02-29; 2028-03-01; ");
}

}  // namespace
}  // namespace chepiao::reports::report_tests
