#include <gtest/gtest.h>

#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao {
namespace {

using test::kAlice;
using test::kMorning;
using test::order_number;

constexpr auto kPayment = payment_id{1, 2};

class provider_moves : public ::testing::Test {
 protected:
  void happens(event e) { test::apply(store_, ++seq_, {std::move(e)}); }
  void begin() {
    happens(payment_begun{.payment = kPayment,
                          .order = order_number(1),
                          .account = kAlice,
                          .method = payment_method::alipay,
                          .money = {},
                          .amount = minor_units{500}});
  }
  std::vector<provider_move> of(payment_method by) {
    return store_.moved_by(by, kMorning, kMorning + seconds{1});
  }

  test::temporary_folder folder_;
  order_store store_{folder_.path()};
  std::uint64_t seq_ = 0;
};

TEST_F(provider_moves, are_what_came_in_and_what_went_back) {
  begin();
  EXPECT_TRUE(of(payment_method::alipay).empty()) << "nothing was paid yet";
  happens(payment_received{.payment = kPayment, .pays_for = {}, .reference = "tx"});
  happens(payout_settled{
      .payment = kPayment, .number = 1, .amount = minor_units{300}, .reference = "back"});
  auto const all = of(payment_method::alipay);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].payment, kPayment);
  EXPECT_EQ(all[0].payout, 0U);
  EXPECT_EQ(all[0].amount, minor_units{500});
  EXPECT_EQ(all[0].at, kMorning);
  EXPECT_EQ(all[1].payout, 1U);
  EXPECT_EQ(all[1].amount, minor_units{300});
  EXPECT_TRUE(of(payment_method::stripe).empty());
  EXPECT_TRUE(store_.moved_by(payment_method::alipay, kMorning - seconds{9}, kMorning).empty());
}

TEST_F(provider_moves, leave_out_what_staff_gave_back_by_hand) {
  begin();
  happens(payment_received{.payment = kPayment, .pays_for = {}, .reference = "tx"});
  happens(payout_settled{.payment = kPayment,
                         .number = 1,
                         .amount = minor_units{500},
                         .reference = "receipt",
                         .staff = kAlice});
  EXPECT_EQ(of(payment_method::alipay).size(), 1U);
}

}  // namespace
}  // namespace chepiao
