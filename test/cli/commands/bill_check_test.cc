#include "retail/payment/bill_check.h"

#include <stdexcept>
#include <string>

#include <gtest/gtest.h>

#include "retail/payment/payment_counter.h"
#include "test/retail/payment/pay_world.h"
#include "test/sales/read_model/some_orders.h"
#include "test/support/temporary_folder.h"

namespace chepiao::app {
namespace {

constexpr auto kFare = minor_units{12'300};

class bills : public testing::Test {
 protected:
  payment::charge paid_there(payment::brand by) {
    auto const what = world_.till.begin(by, kFare, seconds{600});
    EXPECT_FALSE(world_.show(what, by).empty());
    EXPECT_TRUE(world_.provider_of(by).pay(to_text(what.id)));
    return what;
  }
  void paid_here(payment::brand by, payment_id id, minor_units amount = kFare) {
    test::apply(books_, ++seq_,
                {payment_begun{.payment = id,
                               .order = test::order_number(1),
                               .account = test::kAlice,
                               .method = api::method_of(by),
                               .money = {},
                               .amount = amount},
                 payment_received{.payment = id, .pays_for = {}, .reference = "tx"}});
  }
  // The next afternoon.
  std::string check() {
    world_.time.advance(std::chrono::hours{30});
    try {
      return bill_check{world_.all, books_, world_.time}.run();
    } catch (std::runtime_error const& e) {
      return std::string{"failed: "} + e.what();
    }
  }

  test::temporary_folder folder_;
  order_store books_{folder_.path()};
  test::pay_world world_;
  std::uint64_t seq_ = 0;
};

TEST_F(bills, agree_with_our_books) {
  for (auto const by :
       {payment::brand::alipay, payment::brand::wechat_pay, payment::brand::stripe}) {
    paid_here(by, paid_there(by).id);
  }
  EXPECT_EQ(check(),
            "alipay 2026-11-22: 1 lines, all agree; wechat_pay 2026-11-22: 1 lines, all agree; "
            "stripe 2026-11-22: 0 lines, all agree");
}

TEST_F(bills, tell_of_money_that_we_know_nothing_of) {
  auto const what = paid_there(payment::brand::alipay);
  auto const said = check();
  EXPECT_TRUE(
      said.starts_with("failed: alipay 2026-11-22: 1 lines, 1 differ: payment " + to_text(what.id)))
      << said;
  EXPECT_NE(said.find("not in our ledger"), std::string::npos) << said;
}

TEST_F(bills, do_not_have_what_we_made_up) {
  paid_here(payment::brand::wechat_pay, payment_id{1, 2});
  EXPECT_NE(check().find("not in the bill"), std::string::npos);
}

TEST_F(bills, differ_by_an_amount) {
  auto const what = paid_there(payment::brand::alipay);
  paid_here(payment::brand::alipay, what.id, kFare + minor_units{1});
  EXPECT_NE(check().find("in the bill"), std::string::npos);
}

TEST_F(bills, that_are_not_to_be_had_are_a_failure) {
  world_.line.tamper = [](outbound::answer& said) { said = {.status = 500}; };
  EXPECT_NE(check().find("no bill"), std::string::npos);
}

}  // namespace
}  // namespace chepiao::app
