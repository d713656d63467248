#include <algorithm>
#include <random>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/order_index/departure_orders.h"
#include "back_office/order_index/order_index_fold.h"
#include "back_office/order_index/order_list.h"
#include "back_office/order_index/order_lookup.h"
#include "back_office/order_index/timeline.h"
#include "test/sales/read_model/changed_booking.h"
#include "test/support/ticket_bits.h"

namespace chepiao::test::order_index_tests {
namespace {

constexpr auto kTrain = departure_id{service_id{1}, service_day{20'000}};
constexpr auto kOtherTrain = departure_id{service_id{2}, service_day{20'000}};
constexpr auto kFirst = order_id{1, 1};
constexpr auto kSecond = order_id{2, 2};
constexpr auto kPayment = payment_id{9, 9};
constexpr auto kStaff = account_id{77};

order_reserved hold_of(order_id id, std::size_t tickets = 1) {
  auto ticket = held_ticket{};
  ticket.departure = kTrain;
  ticket.price = minor_units{100};
  auto out = order_reserved{};
  out.order = id;
  out.tickets.assign(tickets, ticket);
  return out;
}

payment_begun payment_of(order_id id, payment_method method) {
  return {
      .payment = kPayment, .order = id, .method = method, .money = {}, .amount = minor_units{100}};
}

template <typename Rows>
std::vector<order_id> ids_of(Rows const& rows) {
  auto out = std::vector<order_id>(rows.size());
  std::ranges::transform(rows, out.begin(), [](auto const& row) { return row.order; });
  return out;
}

// The parameter: whether the fold is flushed and made again after every record.
class order_index : public testing::TestWithParam<bool> {
 protected:
  order_index() {
    db.execute(definition.schema);
    fold = definition.make(db);
  }

  void happen(std::vector<event> events) {
    now += seconds{1};
    fold->apply(1, {.at = now, .identity = {}, .result = {}, .events = std::move(events)});
    if (GetParam()) {
      fold->flush();
      fold = definition.make(db);
    }
  }
  sql::connection& index() {
    fold->flush();
    return db;
  }
  std::vector<timeline_entry> entries(order_id id) {
    return timeline_of(db, find_indexed_order(index(), id).value_or(indexed_order{}).number, 100);
  }
  std::string kinds(order_id id) {
    auto out = std::string{};
    for (auto const& each : entries(id)) {
      out.append(out.empty() ? "" : " ").append(name_of(each.kind));
    }
    return out;
  }
  std::vector<order_id> with_status(order_status status) {
    return ids_of(list_orders(index(), {.statuses = {status}}).orders);
  }

  fold_definition definition = order_index_fold();
  sql::connection db{":memory:"};
  std::unique_ptr<reporting_fold> fold;
  instant now{};
};

TEST_P(order_index, follows_a_provider_payment_to_its_payout) {
  happen({hold_of(kFirst, 2)});
  happen({payment_of(kFirst, payment_method::stripe)});
  happen(
      {payment_received{kPayment, kFirst, ""}, payment_captured{kFirst}, order_ticketed{kFirst}});
  happen({ticket_checked_in{kTrain, kFirst, 1, now + seconds{1}, kStaff}});
  happen({tickets_refunded{kFirst, {0}}});
  EXPECT_EQ(with_status(order_status::ticketed), std::vector{kFirst});
  happen({reversal_recorded{kPayment, {reversal_kind::dispute, reversal_state::open}}});
  happen({payout_settled{kPayment, 1, minor_units{80}, "", kStaff, minor_units{30}}});
  ASSERT_EQ(kinds(kFirst), "held payment_started paid checked_in refunded dispute_opened payout");
  auto const payout = entries(kFirst).back();
  EXPECT_EQ(std::tuple(payout.amount, payout.method, payout.staff),
            std::tuple(minor_units{50}, std::optional{payment_method::stripe}, kStaff));
  EXPECT_EQ(orders_of_departure(index(), kTrain).at(0).checked_in, ticket_bits(0b10));
  EXPECT_EQ(ids_of(find_orders(index(), {.payment = kPayment}, 9)), std::vector{kFirst});
}

TEST_P(order_index, loses_no_order_between_the_pages_of_a_bounded_scan) {
  auto expected = std::vector<order_id>{};
  for (auto n = std::uint64_t{1}; n <= 40; ++n) {
    auto hold = hold_of({n, n});
    hold.tickets[0].passenger = passenger_id{n % 13};
    if (n % 13 == 1 || n % 13 == 2) expected.insert(expected.begin(), hold.order);
    happen({hold});
  }
  auto const filter = [](auto) { return std::vector{passenger_id{1}}; };
  for (auto const scanned_max : {1, 5, 20, 100}) {
    auto keys = order_keys{.passengers = {passenger_id{2}}};
    auto found = std::vector<indexed_order>{};
    while (keys.before > 0) {
      auto const page = find_order_page(index(), keys, filter, 2, scanned_max);
      found.insert(found.end(), page.orders.begin(), page.orders.end());
      keys.before = page.next.value_or(0);
    }
    EXPECT_EQ(ids_of(found), expected) << scanned_max;
  }
}

TEST_P(order_index, gives_a_late_payment_to_the_order_that_it_bought) {
  happen({hold_of(kFirst), payment_of(kFirst, payment_method::alipay)});
  happen({order_expired{kFirst}});
  happen({payment_received{kPayment, kSecond, ""}, hold_of(kSecond), payment_captured{kSecond},
          order_ticketed{kSecond}});
  happen({tickets_refunded{kSecond, {0}}, payout_settled{kPayment, 1, minor_units{100}, ""}});
  EXPECT_EQ(kinds(kFirst), "held payment_started expired late_payment");
  EXPECT_EQ(kinds(kSecond), "held paid refunded payout");
  EXPECT_EQ(with_status(order_status::refunded), std::vector{kSecond});
}

TEST_P(order_index, ends_a_partly_changed_order_as_changed_and_passes_its_channel_on) {
  auto first = hold_of(kFirst, 2);
  first.channel = sales_channel::counter;
  auto second = hold_of(kSecond);
  second.replaces = exchange{kFirst, {1}, minor_units{5}, minor_units{2}};
  happen({first, payment_captured{kFirst}, order_ticketed{kFirst}});
  happen({second});
  happen({tickets_changed{.order = kSecond, .old_order = {}}, order_ticketed{kSecond}});
  happen({tickets_refunded{kFirst, {0}}});
  EXPECT_EQ(with_status(order_status::changed), std::vector{kFirst});
  EXPECT_EQ(entries(kSecond).back().fee, minor_units{7});
  EXPECT_EQ(list_orders(index(), {.channel = sales_channel::counter}).orders.size(), 2U);
}

TEST_P(order_index, logs_a_change_on_each_order_that_gives_tickets_back) {
  for (auto const& each : changed_booking::history()) {
    happen(each.events);
  }
  EXPECT_EQ(kinds(order_number(1)), "held paid changed refunded changed");
  EXPECT_EQ(entries(order_number(2)).back().other, order_number(3));
  EXPECT_EQ(with_status(order_status::changed), (std::vector{order_number(2), order_number(1)}));
  EXPECT_EQ(with_status(order_status::refunded), std::vector{order_number(4)});
}

TEST_P(order_index, logs_no_missed_connection_for_tickets_that_are_only_freed) {
  happen({hold_of(kFirst, 2),
          order_affected{kFirst, order_change::connection_missed, {}, {1}, false}});
  EXPECT_EQ(kinds(kFirst), "held");
}

TEST_P(order_index, finds_a_waiting_order_by_passenger_and_by_successor) {
  auto waiting = order_waitlisted{};
  waiting.order = kFirst;
  waiting.deposit = minor_units{300};
  waiting.passengers = {{.passenger = passenger_id{~std::uint64_t{5}}}};
  waiting.wishes.emplace_back().departure = kTrain;
  auto revised = departure_revised{};
  revised.departure = kTrain;
  revised.successor = kOtherTrain;
  happen({waiting, payment_captured{kFirst}});
  happen({revised});
  EXPECT_EQ(ids_of(orders_of_departure(index(), kOtherTrain)), std::vector{kFirst});
  EXPECT_EQ(find_orders(index(), {.passengers = {waiting.passengers[0].passenger}}, 9).size(), 1U);
  happen({order_expired{kFirst}});
  EXPECT_EQ(entries(kFirst).back().amount, minor_units{300});
  EXPECT_TRUE(orders_of_departure(index(), kOtherTrain).empty());
}

TEST_P(order_index, keeps_orders_apart_that_share_a_reference) {
  constexpr auto kOne = order_id{1, 1};
  constexpr auto kTwin = order_id{1, 0x5f146640e1598965};
  ASSERT_EQ(reference_of(kOne), reference_of(kTwin));
  happen({hold_of(kOne)});
  happen({hold_of(kTwin)});
  happen({order_cancelled{kOne}});
  EXPECT_EQ(ids_of(find_orders(index(), {.reference = reference_of(kOne)}, 9)),
            (std::vector{kTwin, kOne}));
  EXPECT_EQ(with_status(order_status::cancelled), std::vector{kOne});
}

TEST_P(order_index, shows_the_prepaid_fare_of_an_agency_task_as_paid_from_a_balance) {
  auto fare = payment_of(kFirst, payment_method::counter);
  fare.staff = account_id{kPayment.high};
  happen({hold_of(kFirst), fare, payment_captured{kFirst, payment_method::counter}});
  auto const paid = entries(kFirst).back();
  EXPECT_EQ(paid.method, payment_method::balance);
  EXPECT_EQ(paid.staff, account_id{});
}

TEST_P(order_index, follows_a_pass_that_a_voucher_pays_in_part) {
  auto const pass = card_terms{.price = minor_units{100}, .holder = passenger_id{5}};
  auto const voucher = voucher_id{2};
  happen({card_ordered{.order = kFirst, .money = {}, .card = pass}});
  happen({voucher_redeemed{kFirst, voucher, kPayment, {}, minor_units{30}}});
  happen({payment_captured{kFirst, {}, minor_units{70}}, card_issued{kFirst}});
  EXPECT_EQ(with_status(order_status::ticketed), std::vector{kFirst});
  EXPECT_EQ(ids_of(find_orders(index(), {.passengers = {pass.holder}}, 9)), std::vector{kFirst});
  happen({card_refunded{.order = kFirst, .amount = minor_units{90}, .voucher = voucher}});
  EXPECT_EQ(with_status(order_status::refunded), std::vector{kFirst});
  ASSERT_EQ(kinds(kFirst), "card_ordered voucher_redeemed paid card_refunded");
  EXPECT_EQ(entries(kFirst).back().method, payment_method::voucher);

  happen({card_ordered{.order = kSecond, .money = {}, .card = pass}});
  happen({voucher_redeemed{kSecond, voucher, kPayment, {}, minor_units{30}}});
  happen({order_expired{kSecond}});
  EXPECT_EQ(entries(kSecond).back().amount, minor_units{30});
}

TEST_P(order_index, does_not_show_a_change_of_extras_as_one_of_trains) {
  happen({hold_of(kFirst), payment_captured{kFirst}, order_ticketed{kFirst}});
  auto change = hold_of(kSecond);
  change.replaces = exchange{.order = kFirst, .tickets = {0}, .keeps_places = true};
  happen({change,
          order_affected{.order = kSecond, .tickets = {0}, .fee_free = {0}, .notifies = false}});
  happen({payment_captured{kSecond}, tickets_changed{.order = kSecond, .old_order = kFirst},
          order_ticketed{kSecond}});
  EXPECT_EQ(kinds(kFirst), "held paid extras_changed");
  EXPECT_EQ(kinds(kSecond), "extras_requested paid extras_completed");
  EXPECT_EQ(with_status(order_status::changed), std::vector{kFirst});
}

TEST_P(order_index, skips_events_about_unknown_orders) {
  happen({order_expired{kFirst}, tickets_changed{.order = kFirst, .old_order = {}},
          payment_ended{kPayment}});
  EXPECT_TRUE(list_orders(index(), {}).orders.empty());
}

INSTANTIATE_TEST_SUITE_P(buffered_or_not, order_index, testing::Bool());

class order_index_list : public order_index {};

struct listed_order {
  order_id order;
  instant at{};
  order_status status{};
  order_reserved held;
};

bool matches(listed_order const& o, order_list_query const& q) {
  return (q.statuses.empty() || std::ranges::count(q.statuses, o.status) != 0) &&
         q.channel.value_or(o.held.channel) == o.held.channel &&
         q.account.value_or(o.held.account) == o.held.account &&
         q.departure.value_or(o.held.tickets[0].departure) == o.held.tickets[0].departure &&
         o.at >= q.from.value_or(o.at) && o.at < q.before.value_or(instant::max());
}

// Enough orders that each index is the first to finish for some lists.
TEST_P(order_index_list, pages_equal_a_filtered_and_sorted_copy) {
  auto random = std::mt19937_64{24};
  auto const one_in = [&](std::uint64_t n) { return random() % n == 0; };
  auto all = std::vector<listed_order>{};
  for (auto n = std::uint64_t{1}; n <= 6000; ++n) {
    auto held = hold_of({n, n});
    held.account = account_id{one_in(9) ? 1U : ~std::uint64_t{0}};
    held.channel = one_in(9) ? sales_channel::agency : sales_channel::web;
    held.tickets[0].departure = one_in(9) ? kOtherTrain : kTrain;
    held.tickets[0].price = minor_units{static_cast<std::int64_t>(random() % 20)};
    auto const expires = one_in(9);
    if (one_in(50)) {  // its deposit is in the index of totals too
      auto waiting = order_waitlisted{};
      waiting.order = held.order;
      waiting.account = held.account;
      held.channel = sales_channel::web;
      happen({waiting});
      all.push_back({held.order, now, order_status::ticketed, held});
      fold->flush();
      happen({order_granted{held.order, held.tickets, {}}});
      continue;
    }
    happen({held, expires ? event{order_expired{held.order}} : event{order_ticketed{held.order}}});
    all.push_back(
        {held.order, now, expires ? order_status::expired : order_status::ticketed, held});
  }
  for (auto round = 0; round < 100; ++round) {
    auto const maybe = [&](auto value) { return one_in(3) ? std::optional{value} : std::nullopt; };
    auto const& model = all[random() % all.size()];
    auto query = order_list_query{
        .statuses = one_in(3) ? std::vector{model.status} : std::vector<order_status>{},
        .channel = maybe(model.held.channel),
        .from = maybe(all[random() % 2000].at),
        .before = maybe(all[random() % all.size()].at),
        .departure = maybe(model.held.tickets[0].departure),
        .account = maybe(model.held.account),
        .sort = one_in(2) ? order_sort::total : order_sort::created_at,
        .descending = one_in(2),
        .limit = 400};
    auto expected = all;
    std::erase_if(expected, [&](listed_order const& o) { return !matches(o, query); });
    if (query.sort == order_sort::total) {
      std::ranges::stable_sort(expected, {}, [](auto const& o) { return o.held.tickets[0].price; });
    }
    if (query.descending) {
      std::ranges::reverse(expected);
    }
    auto listed = std::vector<indexed_order>{};
    do {
      auto const page = list_orders(index(), query);
      listed.insert(listed.end(), page.orders.begin(), page.orders.end());
      query.after = page.next;
    } while (query.after);
    ASSERT_TRUE(ids_of(listed) == ids_of(expected)) << "round " << round;
  }
}

INSTANTIATE_TEST_SUITE_P(buffered, order_index_list, testing::Values(false));

}  // namespace
}  // namespace chepiao::test::order_index_tests
