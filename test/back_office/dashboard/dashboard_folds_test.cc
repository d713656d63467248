#include <chrono>
#include <limits>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "back_office/dashboard/failed_payments.h"
#include "back_office/dashboard/waitlist_demand.h"

namespace chepiao::test::dashboard_fold_tests {
namespace {

constexpr auto kNewest = std::numeric_limits<std::int64_t>::max();

instant hour(int n) {
  return instant{std::chrono::hours{n}};
}

// Each call has a fold of its own, as after a restart, so only the tables carry state.
class folded_tables {
 public:
  explicit folded_tables(fold_definition definition) : definition_{std::move(definition)} {
    db.execute(definition_.schema);
  }

  void fold(std::vector<event> events, instant at = {}) {
    auto const one = definition_.make(db);
    one->apply(1, {.at = at, .identity = {}, .result = {}, .events = std::move(events)});
    one->flush();
  }

  sql::connection db{":memory:"};

 private:
  fold_definition definition_;
};

payment_begun begun(std::uint64_t n) {
  return {.payment = {0, n},
          .order = {7, n},
          .method = payment_method::stripe,
          .money = {{'E', 'U', 'R'}},
          .amount = minor_units{1250}};
}

payment_received received(std::uint64_t n) {
  return {.payment = {0, n}, .pays_for = {}, .reference = "r"};
}

order_waitlisted waitlisted(std::uint64_t n, std::size_t passengers) {
  auto out = order_waitlisted{};
  out.order = {0, n};
  out.passengers.resize(passengers);
  return out;
}

TEST(failed_payments_fold, lists_only_payments_that_ended_without_money) {
  auto tables = folded_tables{failed_payments_fold()};
  tables.fold({begun(1), begun(2), begun(3), begun(4), received(4)});
  tables.fold({received(1), payment_ended{{0, 2}}}, hour(5));

  auto const found = failed_payments(tables.db, kNewest, 10);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].payment, (payment_id{0, 2}));
  EXPECT_EQ(found[0].order, (order_id{7, 2}));
  EXPECT_EQ(found[0].method, payment_method::stripe);
  EXPECT_EQ(found[0].money.text(), "EUR");
  EXPECT_EQ(found[0].amount, minor_units{1250});
  EXPECT_EQ(found[0].ended_at, hour(5));
  EXPECT_EQ(tables.db.query_text("SELECT count(*) FROM undecided_payments"), "1");
}

TEST(failed_payments_fold, drops_a_payment_whose_money_arrives_late) {
  auto tables = folded_tables{failed_payments_fold()};
  tables.fold({begun(1), payment_ended{{0, 1}}});
  ASSERT_EQ(count_failed_payments(tables.db, {}, 10), 1U);
  tables.fold({received(1)});
  EXPECT_EQ(count_failed_payments(tables.db, {}, 10), 0U);
}

TEST(failed_payments_fold, pages_and_counts_within_a_bound) {
  auto tables = folded_tables{failed_payments_fold()};
  for (auto n = 1U; n <= 5; ++n) {
    tables.fold({begun(n), payment_ended{{0, n}}}, hour(static_cast<int>(n)));
  }
  auto const first = failed_payments(tables.db, kNewest, 2);
  ASSERT_EQ(first.size(), 2U);
  EXPECT_EQ(first[0].payment.low, 5U);
  EXPECT_EQ(failed_payments(tables.db, first[1].number, 2).at(0).payment.low, 3U);
  EXPECT_EQ(count_failed_payments(tables.db, hour(3), 10), 3U);
  EXPECT_EQ(count_failed_payments(tables.db, hour(1), 2), 2U);
}

TEST(failed_payments_fold, counts_a_dispute_until_it_is_decided) {
  auto tables = folded_tables{failed_payments_fold()};
  auto const disputes_after = [&](reversal_kind kind, reversal_state state) {
    tables.fold({reversal_recorded{{0, 1}, {.kind = kind, .state = state, .reference = "dp_1"}}});
    return count_open_disputes(tables.db, 10);
  };
  EXPECT_EQ(disputes_after(reversal_kind::external_refund, reversal_state::open), 0U);
  EXPECT_EQ(disputes_after(reversal_kind::dispute, reversal_state::inquiry), 1U);
  EXPECT_EQ(disputes_after(reversal_kind::dispute, reversal_state::open), 1U);
  EXPECT_EQ(disputes_after(reversal_kind::dispute, reversal_state::cancelled), 0U);
}

TEST(waitlist_total_fold, counts_orders_from_their_deposit_until_they_end) {
  auto tables = folded_tables{waitlist_total_fold()};
  tables.fold({waitlisted(1, 1), waitlisted(2, 2), waitlisted(3, 3), waitlisted(4, 4)});
  EXPECT_EQ(total_waiting(tables.db), waiting_count{});

  // Order 9 is an ordinary one, and order 4 is never paid.
  tables.fold({payment_captured{{0, 1}}, payment_captured{{0, 2}}, payment_captured{{0, 3}},
               payment_captured{{0, 9}}, order_expired{{0, 4}}});
  EXPECT_EQ(total_waiting(tables.db), (waiting_count{3, 6}));

  tables.fold({order_granted{{0, 1}, {}, {}}, order_cancelled{{0, 2}}, order_cancelled{{0, 9}}});
  EXPECT_EQ(total_waiting(tables.db), (waiting_count{1, 3}));
  tables.fold({order_expired{{0, 3}}});
  EXPECT_EQ(total_waiting(tables.db), waiting_count{});
  EXPECT_EQ(tables.db.query_text("SELECT count(*) FROM waitlist_members"), "0");
}

}  // namespace
}  // namespace chepiao::test::dashboard_fold_tests
