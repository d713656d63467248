#include <optional>
#include <string>

#include <gtest/gtest.h>

#include "platform/base/await_result.h"
#include "platform/db/sql.h"
#include "retail/payment/bill_check.h"
#include "retail/payment/pipeline_till.h"
#include "server/jobs/guest_retention.h"
#include "test/retail/payment/pay_world.h"
#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

// Real money over HTTP: what buyers, providers and staff do with it.

namespace chepiao::test::provider_payments_tests {
namespace {

using payment::brand;

// The till of a shop that is there by the time somebody asks.
class shop_till final : public payment::till {
 public:
  explicit shop_till(clock const&) {}
  void open(app::server& in) {
    till_.emplace(
        payment_archive{in.sales.writer, in.read_model.projection, *in.read_model.orders});
  }

  result<page> read(payment_id from) override { return till_->read(from); }
  bool is_due(payment_id id, std::uint32_t number) override { return till_->is_due(id, number); }
  bool is_outdated(payment::charge const& what) override { return till_->is_outdated(what); }
  void take(payment_id id, payment::money_seen const& seen, done tell) override {
    till_->take(id, seen, std::move(tell));
  }
  void end(payment_id id, done tell) override { till_->end(id, std::move(tell)); }
  void settle(payment_id id,
              std::uint32_t number,
              payment::payout_standing const& outcome,
              done tell) override {
    till_->settle(id, number, outcome, std::move(tell));
  }
  void report(brand by, payment::reversal_report const& what, done tell) override {
    till_->report(by, what, std::move(tell));
  }

 private:
  std::optional<api::pipeline_till> till_;
};

sale_limits limits_with_guests() {
  auto out = shop::generous();
  out.guest_checkout = sale_limits::guest_rule::on;
  return out;
}

// A shop with real providers, emulated. Both clocks go alike.
struct paying_shop {
  pay_world_of<shop_till> town;
  shop world;
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();

  // With an email address, a guest buys.
  explicit paying_shop(small_world network = shop_world(), std::string const& guest = "")
      : world{limits_with_guests(), std::move(network)} {
    town.till.open(world.backend());
    world.use({town.all, *town.cashier, api::payment_counter::sandbox::shut});
    if (!guest.empty()) {
      wei = text_at(client.post("/api/v1/guest-sessions", R"({"email":")" + guest + "\"}", {}),
                    "/token");
    }
  }
  void advance(milliseconds by) {
    world.advance(by);
    town.time.advance(by);
  }
  std::string hold() {
    auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
    EXPECT_EQ(held.status, 201) << held.body;
    return text_at(held, "/order_id");
  }
  http_response begin(std::string const& order,
                      std::string const& method,
                      std::string const& key = "p") {
    return client.post("/api/v1/orders/" + order + "/payments", R"({"method":")" + method + "\"}",
                       as(wei, key));
  }
  http_response tell(outbound::call const& notice) {
    return client.request("POST", notice.url.substr(notice.url.find("/api/")), notice.body,
                          notice.headers);
  }
  outbound::call notice_of(brand by, std::string const& payment) {
    auto& theirs = town.provider_of(by);
    return theirs.notice_of(theirs.trades().at(payment));
  }
  // Until nothing is under way any more.
  void let_cashier_work() {
    for (auto i = 0; i < 4; ++i) {
      advance(seconds{21});
      town.cashier->work();
    }
  }
};

// How the answer differs from what the contract says of it.
std::string difference_from(std::string_view name, http_response const& answer) {
  auto const contract = load_contract();
  return difference(contract, contract.at("components").at("schemas").at(name).as_object(),
                    parsed(answer));
}

TEST(provider_payment, begins_here_is_made_there_and_ends_as_a_ticket) {
  auto s = paying_shop{};
  auto const order = s.hold();
  auto const begun = s.begin(order, "wechat_pay");
  ASSERT_EQ(begun.status, 201) << begun.body;
  auto const payment = text_at(begun, "/payment_id");
  EXPECT_EQ(difference_from("Payment", begun), "");
  EXPECT_EQ(text_at(begun, "/status"), "open");
  EXPECT_EQ(text_at(begun, "/way/kind"), "qr");
  EXPECT_TRUE(text_at(begun, "/way/svg").starts_with("<svg"));
  EXPECT_EQ(text_at(s.begin(order, "wechat_pay"), "/payment_id"), payment) << "the same key";

  EXPECT_EQ(s.town.wechat.scan(text_at(begun, "/way/text")), payment);
  ASSERT_TRUE(s.town.wechat.pay(payment));
  auto const notice = s.notice_of(brand::wechat_pay, payment);
  for (auto i = 0; i < 3; ++i) {
    EXPECT_EQ(s.tell(notice).status, 200);
  }
  auto const told = s.client.get("/api/v1/payments/" + payment, as(s.wei));
  EXPECT_EQ(text_at(told, "/status"), "paid") << told.body;
  EXPECT_EQ(difference_from("Payment", told), "");
  EXPECT_EQ(text_at(s.client.get("/api/v1/orders/" + order, as(s.wei)), "/status"), "TICKETED");
  EXPECT_EQ(text_at(s.begin(order, "wechat_pay"), "/status"), "paid") << "the same key, later";
  EXPECT_EQ(s.client.get("/api/v1/payments/" + payment, as(s.world.sign_up("hong"))).status, 404);
}

TEST(provider_payment, that_came_too_late_is_exported_with_its_refund) {
  auto s = paying_shop{};
  auto const staff = s.world.hire("staff");
  auto const payment = s.town.wechat.scan(text_at(s.begin(s.hold(), "wechat_pay"), "/way/text"));
  ASSERT_TRUE(s.town.wechat.pay(payment));
  s.client.post("/api/v1/admin/departures/" + departure() + "/cancel", "{}", as(staff, "c"));
  ASSERT_EQ(s.tell(s.notice_of(brand::wechat_pay, payment)).status, 200);
  auto const csv = s.client.get("/api/v1/admin/order-export?format=csv&lang=en", as(staff)).body;
  EXPECT_TRUE(csv.contains(",20.00,20.00,20.00,0.00,wechat_pay,,no")) << csv;
}

TEST(provider_payment, notice_gets_503_while_sales_are_unavailable) {
  auto s = paying_shop{};
  auto const begun = s.begin(s.hold(), "wechat_pay");
  auto const payment = s.town.wechat.scan(text_at(begun, "/way/text"));
  ASSERT_TRUE(s.town.wechat.pay(payment));
  s.world.backend().sales.writer.stop();
  auto const response = s.tell(s.notice_of(brand::wechat_pay, payment));
  EXPECT_EQ(response.status, 503) << response.body;
  EXPECT_TRUE(response.header("retry-after"));
}

TEST(provider_payment, is_not_made_by_who_only_says_so) {
  auto s = paying_shop{};
  auto const order = s.hold();
  auto const payment = text_at(s.begin(order, "stripe"), "/payment_id");
  auto& theirs = s.town.card;
  for (auto const& forgery : theirs.forgeries_of(theirs.trades().at(payment))) {
    auto const answer = s.tell(forgery);
    EXPECT_EQ(answer.status, 401) << answer.body;
    EXPECT_EQ(text_at(answer, "/code"), "notice_invalid");
  }
  EXPECT_EQ(text_at(s.client.get("/api/v1/orders/" + order, as(s.wei)), "/status"), "RESERVED");
}

TEST(provider_payment, fails_plainly_while_the_provider_is_down) {
  auto s = paying_shop{};
  auto const order = s.hold();
  s.town.line.tamper = [](outbound::answer& said) { said = {.status = 500}; };
  auto const begun = s.begin(order, "alipay");
  EXPECT_EQ(begun.status, 502) << begun.body;
  EXPECT_EQ(text_at(begun, "/code"), "payment_provider_failed");
  s.town.line.tamper = {};
  EXPECT_EQ(s.begin(order, "alipay").status, 201) << "the same key";
}

TEST(provider_payment, carries_the_reference_and_the_buyers_language_and_address) {
  auto s = paying_shop{};
  auto const order = s.hold();
  ASSERT_EQ(s.begin(order, "stripe").status, 201);
  auto const& sent = s.town.card.last_session;
  EXPECT_EQ(sent.at("payment_intent_data[description]"),
            "测试铁路 " +
                text_at(s.client.get("/api/v1/orders/" + order, as(s.wei)), "/booking_reference"));
  EXPECT_EQ(sent.at("locale"), "zh");
  EXPECT_EQ(sent.at("customer_email"), "wei@example.com");
}

TEST(provider_payment, has_its_minimum_in_the_settings) {
  auto s = paying_shop{};
  EXPECT_EQ(serialize(parsed(s.client.get("/api/v1/settings")).at("payment_minimums")),
            R"({"stripe":500})");
}

void redeem_goodwill(paying_shop& s, std::string const& order) {
  auto const issued = s.client.post("/api/v1/admin/vouchers", R"({"amount":500,"reason":"Late"})",
                                    as(s.world.hire("staff"), "v"));
  auto const redeemed =
      s.client.post("/api/v1/orders/" + order + "/vouchers",
                    R"({"code":")" + text_at(issued, "/code") + "\"}", as(s.wei, "v"));
  ASSERT_EQ(redeemed.status, 200) << redeemed.body;
}

TEST(provider_payment, closes_at_once_when_a_voucher_changes_the_amount_and_the_next_stays_open) {
  for (auto const by : {brand::alipay, brand::wechat_pay, brand::stripe}) {
    auto s = paying_shop{};
    auto const order = s.hold();
    auto const method = std::string{payment::name_of(by)};
    auto const before = text_at(s.begin(order, method), "/payment_id");
    s.town.cashier->work();
    redeem_goodwill(s, order);
    auto const after = text_at(s.begin(order, method, "rest"), "/payment_id");
    s.advance(seconds{1});
    s.town.run_for(milliseconds{0});
    EXPECT_FALSE(s.town.provider_of(by).pay(before)) << method;
    s.let_cashier_work();
    ASSERT_TRUE(s.town.provider_of(by).pay(after)) << method;
    ASSERT_EQ(s.tell(s.notice_of(by, after)).status, 200);
    EXPECT_EQ(text_at(s.client.get("/api/v1/orders/" + order, as(s.wei)), "/status"), "TICKETED");
  }
}

TEST(provider_payment, for_an_old_amount_is_closed_after_a_restart_too) {
  auto s = paying_shop{};
  auto const order = s.hold();
  auto const payment = text_at(s.begin(order, "stripe"), "/payment_id");
  redeem_goodwill(s, order);
  s.town.open_desk();
  s.let_cashier_work();
  EXPECT_FALSE(s.town.card.pay(payment));
}

TEST(provider_payment, is_not_outdated_for_asking_more_than_was_due_at_its_start) {
  auto s = paying_shop{};
  auto const order = s.hold();
  redeem_goodwill(s, order);
  auto const is_outdated = [&](std::int64_t amount) {
    return s.town.till.is_outdated({.id = {},
                                    .order = parse_order_id(order).value(),
                                    .amount = minor_units{amount},
                                    .money = {},
                                    .begun_at = s.world.time.now()});
  };
  EXPECT_TRUE(is_outdated(1'499));
  EXPECT_FALSE(is_outdated(1'500));
  EXPECT_FALSE(is_outdated(1'550));
  EXPECT_TRUE(is_outdated(2'000));
}

TEST(play_money, buys_nothing_where_real_money_is_taken) {
  auto s = paying_shop{};
  auto const settings = s.client.get("/api/v1/settings");
  EXPECT_EQ(text_at(settings, "/payment_methods"), R"(["alipay","wechat_pay","stripe","balance"])");
  auto const order = s.hold();
  for (auto const* const wrong : {"sandbox", "counter", "gold"}) {
    EXPECT_EQ(text_at(s.begin(order, wrong), "/code"), "unsupported_payment_method") << wrong;
  }
  EXPECT_EQ(text_at(s.begin(order, "balance"), "/code"), "insufficient_balance");
  EXPECT_EQ(text_at(s.client.get("/api/v1/balance", as(s.wei)), "/balance/amount"), "0");
}

TEST(payouts, are_sent_until_the_provider_has_them_and_shown_to_staff_meanwhile) {
  auto s = paying_shop{};
  auto const order = s.hold();
  auto const payment = text_at(s.begin(order, "stripe"), "/payment_id");
  ASSERT_TRUE(s.town.card.pay(payment));
  ASSERT_EQ(s.tell(s.notice_of(brand::stripe, payment)).status, 200);
  s.town.card.spoil.refunds_refused = 1000;
  ASSERT_EQ(s.client.post("/api/v1/orders/" + order + "/refunds", "{}", as(s.wei, "r")).status,
            200);
  s.let_cashier_work();

  auto const staff = s.world.hire("finance", {.username = {}, .role = "finance"});
  auto const due = s.client.get("/api/v1/admin/payouts", as(staff));
  ASSERT_EQ(due.status, 200) << due.body;
  EXPECT_EQ(text_at(due, "/payouts/0/payout_id"), payment + "-1");
  EXPECT_NE(text_at(due, "/payouts/0/trouble/said"), "");
  EXPECT_EQ(difference_from("Payouts", due), "");
  s.town.card.spoil.refunds_refused = 0;
  auto const one = "/api/v1/admin/payouts/" + payment + "-1";
  EXPECT_EQ(s.client.request("POST", one + "/retry", "", as(staff)).status, 204);
  s.let_cashier_work();
  EXPECT_EQ(text_at(s.client.get("/api/v1/admin/payouts", as(staff)), "/payouts"), "[]");
  EXPECT_EQ(s.town.card.kept(payment), minor_units{0});
  EXPECT_EQ(s.client.request("POST", one + "/retry", "", as(staff)).status, 404);
}

TEST(payouts, are_paid_by_hand_only_by_a_colleague_and_only_if_the_provider_does_not_pay) {
  for (auto const is_pending : {true, false}) {
    auto s = paying_shop{};
    s.wei = s.world.hire("buyer", {.username = {}, .role = "finance"});
    auto const order = s.hold();
    auto const payment = text_at(s.begin(order, "stripe"), "/payment_id");
    ASSERT_TRUE(s.town.card.pay(payment));
    ASSERT_EQ(s.tell(s.notice_of(brand::stripe, payment)).status, 200);
    (is_pending ? s.town.card.spoil.refunds_slow : s.town.card.spoil.refunds_refused) = 1000;
    ASSERT_EQ(s.client.post("/api/v1/orders/" + order + "/refunds", "{}", as(s.wei, "r")).status,
              200);
    s.let_cashier_work();

    auto const colleague = s.world.hire("finance", {.username = {}, .role = "finance"});
    auto const settle = [&](std::string const& who) {
      return s.client.post("/api/v1/admin/payouts/" + payment + "-1/settle",
                           R"({"reference":"transfer 7"})", as(who));
    };
    EXPECT_EQ(
        text_at(s.client.get("/api/v1/admin/payouts", as(colleague)), "/payouts/0/provider_state"),
        is_pending ? "under_way" : "refused");
    EXPECT_EQ(text_at(settle(s.wei), "/code"), "own_order");
    EXPECT_EQ(settle(colleague).status, is_pending ? 409 : 204);
  }
}

TEST(payouts, are_due_again_when_their_refund_fails_and_staff_see_why) {
  auto s = paying_shop{};
  auto const order = s.hold();
  auto const payment = text_at(s.begin(order, "stripe"), "/payment_id");
  ASSERT_TRUE(s.town.card.pay(payment));
  ASSERT_EQ(s.tell(s.notice_of(brand::stripe, payment)).status, 200);
  ASSERT_EQ(s.client.post("/api/v1/orders/" + order + "/refunds", "{}", as(s.wei, "r")).status,
            200);
  s.let_cashier_work();
  auto const staff = s.world.hire("finance", {.username = {}, .role = "finance"});
  auto const listed = [&](std::string const& query) {
    return s.client.get("/api/v1/admin/payouts" + query, as(staff));
  };
  ASSERT_EQ(text_at(listed(""), "/payouts"), "[]");

  ASSERT_TRUE(s.town.card.fail_refund(payment));
  ASSERT_EQ(s.tell(s.town.card.last_webhook).status, 200);
  auto const due = listed("");
  EXPECT_EQ(text_at(due, "/payouts/0/payout_id"), payment + "-1") << due.body;
  EXPECT_EQ(text_at(due, "/reversals/0/kind"), "failed_refund");
  EXPECT_EQ(text_at(due, "/reversals/0/reason"), "expired_or_canceled_card");
  EXPECT_EQ(text_at(due, "/reversals/0/order_id"), order);
  EXPECT_EQ(difference_from("Payouts", due), "");
  EXPECT_EQ(
      text_at(s.client.get("/api/v1/admin/reports/tenders", as(staff)), "/totals/paid_out/amount"),
      "0");
  EXPECT_EQ(text_at(listed("?reversals_cursor=1"), "/reversals"), "[]");
  EXPECT_EQ(text_at(listed("?reversals_cursor=x"), "/code"), "invalid_field");
}

// A ticket of 20.00 that was paid by card.
struct card_sale : paying_shop {
  explicit card_sale(small_world network = shop_world(), std::string const& guest = "")
      : paying_shop{std::move(network), guest} {
    EXPECT_TRUE(town.card.pay(payment));
    EXPECT_EQ(tell(notice_of(brand::stripe, payment)).status, 200);
  }
  void report(bool has_happened) {
    ASSERT_TRUE(has_happened);
    ASSERT_EQ(tell(town.card.last_webhook).status, 200);
  }
  http_response refund(std::string const& body = "{}") {
    return client.post("/api/v1/orders/" + order + "/refunds", body,
                       as(wei, std::to_string(++keys)));
  }
  http_response settle() {
    return client.post("/api/v1/admin/payouts/" + payment + "-1/settle",
                       R"({"reference":"transfer 7"})", as(staff));
  }

  std::string order = hold();
  std::string payment = text_at(begin(order, "stripe"), "/payment_id");
  std::string staff = world.hire("staff");
  int keys = 0;
};

TEST(reversed_payment, is_neither_offered_nor_given_as_credit) {
  for (auto const is_dispute : {true, false}) {
    auto s = card_sale{};
    auto const booking = [&] { return s.client.get("/api/v1/bookings/" + s.order, as(s.wei)); };
    EXPECT_FALSE(booking().body.contains("no_credit"));
    s.report(is_dispute ? s.town.card.open_dispute(s.payment)
                        : s.town.card.refund_in_dashboard(s.payment, minor_units{1'000}));
    auto const credit = std::string{R"({"as_credit":true})"};
    EXPECT_EQ(text_at(booking(), "/money/no_credit"), "true");
    EXPECT_EQ(text_at(s.refund(credit), "/code"), "credit_not_available");
    auto const at_counter = s.client.post("/api/v1/admin/counter/orders/" + s.order + "/refunds",
                                          credit, as(s.staff, "c"));
    EXPECT_EQ(text_at(at_counter, "/code"), "credit_not_available");
    EXPECT_EQ(s.refund().status, 200);
  }
}

TEST(reversed_payment, ends_its_ticket_once_the_dispute_is_lost_and_owes_nothing) {
  auto s = card_sale{};
  auto const status = [&] {
    return text_at(s.client.get("/api/v1/orders/" + s.order, as(s.wei)), "/status");
  };
  s.report(s.town.card.open_dispute(s.payment));
  EXPECT_EQ(status(), "TICKETED");
  s.report(s.town.card.close_dispute(s.payment, false));
  s.report(true);
  EXPECT_EQ(status(), "REFUNDED");
  EXPECT_EQ(text_at(s.client.get("/api/v1/admin/payouts", as(s.staff)), "/payouts"), "[]");
}

// A ticket of 20.00 that was paid with Alipay or WeChat Pay.
class platform_refund : public testing::TestWithParam<brand>, protected paying_shop {
 protected:
  platform_refund() {
    auto const begun = begin(order, std::string{name_of(GetParam())});
    payment = text_at(begun, "/payment_id");
    auto const code = text_at(begun, "/way/text");
    GetParam() == brand::alipay ? town.ali.scan(code) : town.wechat.scan(code);
    EXPECT_TRUE(town.provider_of(GetParam()).pay(payment));
    EXPECT_EQ(tell(notice_of(GetParam(), payment)).status, 200);
  }
  outbound::call refund_there(std::int64_t amount) {
    return GetParam() == brand::alipay
               ? town.ali.refund_on_platform(payment, minor_units{amount})
               : town.wechat.refund_on_platform(payment, minor_units{amount});
  }
  std::string status() {
    return text_at(client.get("/api/v1/orders/" + order, as(wei)), "/status");
  }
  http_response refund(std::string const& body) {
    return client.post("/api/v1/orders/" + order + "/refunds", body, as(wei, "r"));
  }
  std::int64_t kept() { return count(town.provider_of(GetParam()).kept(payment)); }
  // Throws if a bill differs.
  void check_bills() {
    advance(std::chrono::hours{24});
    wei = world.sign_in("wei");
    std::ignore = client.get("/api/v1/orders", as(wei));  // the store has caught up
    auto only = payment::providers{};
    only.at(std::to_underlying(GetParam())) = town.all.at(std::to_underlying(GetParam()));
    std::ignore =
        app::bill_check{only, *world.backend().read_model.orders, town.time, nullptr, &town.till}
            .run();
  }

  std::string order = hold();
  std::string payment;
};
INSTANTIATE_TEST_SUITE_P(at, platform_refund, testing::Values(brand::alipay, brand::wechat_pay));

TEST_P(platform_refund, ends_the_ticket_so_that_it_is_not_given_again_as_credit) {
  for (auto const& notice : {refund_there(500), refund_there(1'500)}) {
    EXPECT_EQ(tell(notice).status, 200);
    EXPECT_EQ(tell(notice).status, 200);
  }
  EXPECT_EQ(status(), "REFUNDED");
  EXPECT_GE(refund(R"({"as_credit":true})").status, 400);
  check_bills();
  auto const listed = client.get("/api/v1/admin/payouts", as(world.hire("staff")));
  EXPECT_EQ(text_at(listed, "/payouts"), "[]");
  EXPECT_EQ(text_at(listed, "/reversals/0/total/amount"), "1500");
  EXPECT_EQ(parsed(listed).at("reversals").as_array().size(), 2U);
}

TEST_P(platform_refund, of_a_small_part_is_deducted_from_a_later_refund) {
  EXPECT_EQ(tell(refund_there(500)).status, 200);
  EXPECT_EQ(status(), "TICKETED");
  EXPECT_EQ(text_at(client.get("/api/v1/bookings/" + order, as(wei)), "/money/reversed/amount"),
            "500");
  EXPECT_EQ(text_at(client.post("/api/v1/orders/" + order + "/refund-quotes", "{}", as(wei, "q")),
                    "/already_returned/amount"),
            "500");
  EXPECT_EQ(text_at(client.get("/api/v1/bookings/" + order, as(wei)),
                    "/actions/0/refund/already_returned/amount"),
            "500");
  ASSERT_EQ(refund("{}").status, 200);
  let_cashier_work();
  EXPECT_EQ(kept(), 0);
  EXPECT_EQ(text_at(client.get("/api/v1/admin/payouts", as(world.hire("staff"))), "/payouts"),
            "[]");
}

TEST_P(platform_refund, that_staff_recorded_as_paid_is_not_counted_again) {
  ASSERT_EQ(refund("{}").status, 200);
  ASSERT_TRUE(await_result<void>([&](auto next) {
    auto const by_hand =
        settle_payout{parse_payment_id(payment).value(), 1, "platform", account_id{1}};
    world.sales().submit_operation(by_hand, std::move(next));
  }));
  EXPECT_EQ(tell(refund_there(2'000)).status, 200);
  check_bills();
  auto const listed = client.get("/api/v1/admin/payouts", as(world.hire("staff")));
  EXPECT_EQ(text_at(listed, "/reversals/0/reason"), "paid_by_hand");
}

TEST_P(platform_refund, is_found_in_the_bill_without_a_notice) {
  refund_there(2'000);
  check_bills();
  auto const listed = client.get("/api/v1/admin/payouts", as(world.hire("staff")));
  EXPECT_EQ(text_at(listed, "/reversals/0/total/amount"), "2000");
}

TEST(reversed_payment, is_not_paid_by_hand_during_its_dispute) {
  auto s = card_sale{};
  s.report(s.town.card.open_dispute(s.payment));
  ASSERT_EQ(s.refund().status, 200);
  s.let_cashier_work();
  EXPECT_EQ(text_at(s.settle(), "/code"), "refund_held");
}

TEST(unpaid_refund, is_paid_by_hand_only_within_the_limit_and_guards_its_account) {
  auto s = card_sale{};
  s.town.card.spoil.refunds_refused = 1000;
  ASSERT_EQ(s.refund().status, 200);
  s.let_cashier_work();
  EXPECT_EQ(text_at(s.client.get("/api/v1/me/holdings", as(s.wei)), "/refunds_due/amount"),
            text_at(s.client.get("/api/v1/orders/" + s.order, as(s.wei)), "/refunded/amount"));
  s.client.request("PUT", "/api/v1/admin/role-limits/finance",
                   R"({"goodwill":0,"waiver":0,"cash_transfer":1})",
                   {{"Authorization", "Bearer " + s.staff}, {"Content-Type", "application/json"}});
  auto const owner =
      std::exchange(s.staff, s.world.hire("fay", {.username = {}, .role = "finance"}));
  EXPECT_EQ(text_at(s.settle(), "/code"), "approval_required");
  auto const id =
      text_at(s.client.get("/api/v1/admin/approvals", as(owner)), "/approvals/0/approval_id");
  EXPECT_EQ(
      text_at(s.client.request("POST", "/api/v1/admin/approvals/" + id + "/approve", "", as(owner)),
              "/status"),
      "done");
  EXPECT_EQ(text_at(s.client.get("/api/v1/admin/payouts", as(owner)), "/payouts"), "[]");
}

TEST(unpaid_refund, keeps_its_guest_until_it_is_paid) {
  auto s = card_sale{shop_world(), "kim@example.org"};
  s.town.card.spoil.refunds_refused = 1000;
  ASSERT_EQ(s.refund().status, 200);
  s.let_cashier_work();
  auto const guests_after = [&](std::chrono::days time) {
    s.advance(time);
    s.staff = s.world.sign_in("staff");
    auto& server = s.world.backend();
    app::review_guests(server.accounts.service, *server.read_model.orders, server.sales.writer,
                       server.env.time.now(), 1, [](account_id) {});
    auto const guests = s.client.get("/api/v1/admin/customers?kind=guest", as(s.staff));
    return parsed(guests).at("customers").as_array().size();
  };
  EXPECT_EQ(guests_after(std::chrono::days{120}), 1);
  ASSERT_EQ(s.settle().status, 204);
  EXPECT_EQ(guests_after(std::chrono::days{2}), 0);
}

TEST(unpaid_refund, is_shown_in_its_booking_until_the_provider_pays_it) {
  auto s = card_sale{};
  auto const booking = [&] { return s.client.get("/api/v1/bookings/" + s.order, as(s.wei)); };
  s.town.card.spoil.refunds_refused = 1000;
  ASSERT_EQ(s.refund().status, 200);
  s.let_cashier_work();
  EXPECT_EQ(text_at(booking(), "/money/refund_delayed/amount"), "2000");
  EXPECT_EQ(difference_from("Booking", booking()), "");

  s.town.card.spoil.refunds_refused = 0;
  s.client.request("POST", "/api/v1/admin/payouts/" + s.payment + "-1/retry", "", as(s.staff));
  s.let_cashier_work();
  EXPECT_FALSE(booking().body.contains("refund_delayed"));

  s.report(s.town.card.fail_refund(s.payment));
  s.let_cashier_work();
  EXPECT_EQ(text_at(booking(), "/money/refund_delayed/amount"), "2000") << "it failed later";
}

TEST(unpaid_refund, that_a_dispute_holds_is_no_failure_of_the_provider) {
  for (auto const is_reported : {true, false}) {
    auto s = card_sale{};
    auto const booking = [&] { return s.client.get("/api/v1/bookings/" + s.order, as(s.wei)); };
    s.town.cashier->work();  // the hourly scan
    ASSERT_TRUE(s.town.card.open_dispute(s.payment));
    if (is_reported) s.report(true);
    ASSERT_EQ(s.refund().status, 200);
    s.let_cashier_work();
    auto const due = s.client.get("/api/v1/admin/payouts", as(s.staff));
    EXPECT_EQ(text_at(due, "/payouts/0/provider_state"), "held");
    EXPECT_EQ(text_at(due, "/payouts/0/trouble"), "null");
    EXPECT_EQ(text_at(booking(), "/money/refund_held/amount"), "2000");
    EXPECT_FALSE(booking().body.contains("refund_delayed"));

    s.report(s.town.card.close_dispute(s.payment, true));
    s.let_cashier_work();
    s.let_cashier_work();
    EXPECT_EQ(s.town.card.kept(s.payment), minor_units{0});
    EXPECT_FALSE(booking().body.contains("refund_held"));
  }
}

TEST(reversed_payment, leaves_only_its_rest_to_pay_by_hand) {
  auto s = card_sale{};
  s.report(s.town.card.refund_in_dashboard(s.payment, minor_units{500}));
  s.town.card.spoil.refunds_refused = 1000;
  ASSERT_EQ(s.refund().status, 200);
  s.let_cashier_work();
  auto const due = [&] {
    return text_at(s.client.get("/api/v1/admin/payouts", as(s.staff)), "/payouts/0/total/amount");
  };
  EXPECT_EQ(due(), "1500");
  ASSERT_EQ(s.settle().status, 204);
  s.report(s.town.card.fail_refund(s.payment));
  EXPECT_EQ(due(), "500") << "the part that was deducted";
}

TEST(reversed_payment, is_deducted_from_the_fees_that_staff_give_back_as_a_voucher) {
  auto network = shop_world();
  network.after_sale = rulebook::built_in();
  auto s = card_sale{std::move(network)};
  ASSERT_EQ(text_at(s.refund(), "/refunded/amount"), "1800");
  s.let_cashier_work();
  s.report(s.town.card.refund_in_dashboard(s.payment, minor_units{100}));
  auto const cash = [&] {
    return s.client.get("/api/v1/admin/counter/orders/" + s.order + "/cash", as(s.staff));
  };
  for (auto day = 0; day < 5; ++day) {  // an order leaves the engine in several steps
    s.advance(std::chrono::hours{24});
    s.staff = s.world.sign_in("staff");
    ASSERT_EQ(cash().status, 200);
  }
  EXPECT_EQ(text_at(cash(), "/fees_for_voucher/amount"), "100");
  auto const voucher = s.client.post(
      "/api/v1/admin/vouchers", R"({"amount":101,"reason":"Ill","fees_of":")" + s.order + "\"}",
      as(s.staff, "v"));
  EXPECT_EQ(text_at(voucher, "/code"), "voucher_exceeds_fees");
}

// A card payment whose order was refunded and has left the engine with it.
struct archived_sale : paying_shop {
  archived_sale() {
    EXPECT_TRUE(town.card.pay(payment));
    EXPECT_EQ(tell(notice_of(brand::stripe, payment)).status, 200);
    EXPECT_EQ(client.post("/api/v1/orders/" + order + "/refunds", "{}", as(wei, "r")).status, 200);
    let_cashier_work();
    before = view(wei).body;
    // Its idempotency keys go first, then the order.
    for (auto const time : {std::chrono::hours{26}, std::chrono::hours{1}}) {
      advance(time);
      // A request can overtake the timers that the clock made due, but the next one cannot.
      std::ignore = is_in_memory();
      std::ignore = is_in_memory();
    }
    wei = world.sign_in("wei");
    EXPECT_FALSE(is_in_memory());
  }
  bool is_in_memory() {
    auto const done = await_result<void>([&](auto next) {
      world.sales().submit_operation(end_payment{parse_payment_id(payment).value()},
                                     std::move(next));
    });
    return done.has_value();
  }
  http_response view(std::string const& who) {
    return client.get("/api/v1/payments/" + payment, as(who));
  }

  std::string order = hold();
  std::string payment = text_at(begin(order, "stripe"), "/payment_id");
  std::string before;
};

TEST(archived_payment, is_shown_and_takes_repeats_as_before) {
  auto s = archived_sale{};
  EXPECT_EQ(s.view(s.wei).body, s.before);
  EXPECT_EQ(s.view(s.world.sign_up("lina")).status, 404);
  EXPECT_EQ(s.tell(s.notice_of(brand::stripe, s.payment)).status, 200);
  auto const staff = s.world.hire("finance", {.username = {}, .role = "finance"});
  auto const settle = [&](std::string const& number) {
    return s.client.post("/api/v1/admin/payouts/" + s.payment + number + "/settle",
                         R"({"reference":"transfer 7"})", as(staff));
  };
  EXPECT_EQ(settle("-1").status, 204);
  EXPECT_EQ(settle("-2").status, 404);
  EXPECT_FALSE(s.is_in_memory());
}

TEST(archived_payment, owes_a_failed_refund_once_after_its_store_was_rebuilt) {
  auto s = archived_sale{};
  s.world.restart([&] { order_store::erase_files(s.world.folder()); });
  s.town.till.open(s.world.backend());
  s.world.use({s.town.all, *s.town.cashier, api::payment_counter::sandbox::shut});
  auto client = s.world.connect();
  ASSERT_TRUE(s.town.card.fail_refund(s.payment));
  auto const& notice = s.town.card.last_webhook;
  for (auto i = 0; i < 2; ++i) {
    auto const answer =
        client.request("POST", "/api/v1/payment-notices/stripe", notice.body, notice.headers);
    EXPECT_EQ(answer.status, 200);
  }
  auto const shown = client.get("/api/v1/payments/" + s.payment, as(s.wei));
  EXPECT_EQ(text_at(shown, "/due_back"), text_at(shown, "/total"));
}

TEST(archived_payment, takes_a_second_notice_once_it_is_in_memory_without_its_order) {
  auto s = archived_sale{};
  ASSERT_TRUE(s.town.card.fail_refund(s.payment));
  ASSERT_EQ(s.tell(s.town.card.last_webhook).status, 200);
  ASSERT_TRUE(s.town.card.open_dispute(s.payment));
  EXPECT_EQ(s.tell(s.town.card.last_webhook).status, 200);
  auto const due = s.client.get("/api/v1/admin/payouts", as(s.world.hire("staff")));
  EXPECT_EQ(text_at(due, "/reversals/0/kind"), "dispute");
}

TEST(archived_payment, gets_a_reversal_that_polling_finds) {
  auto s = archived_sale{};
  auto const entry = [&] {
    std::ignore = s.view(s.wei);  // the store has caught up
    return s.world.backend().read_model.orders->find_archived(parse_payment_id(s.payment).value());
  }();
  auto const& row = entry.value().what.row;
  auto const report = [&](std::string const& reference, std::string const& dispute = "dp_1") {
    return await_result<void>([&](auto next) {
      s.town.till.report(brand::stripe,
                         {.payment_reference = reference,
                          .money = row.money,
                          .what = {.kind = reversal_kind::dispute,
                                   .state = reversal_state::open,
                                   .reference = dispute,
                                   .amount = row.amount}},
                         std::move(next));
    });
  };
  EXPECT_EQ(report("pi_foreign").error().code, refusal_code::unknown_payment);
  EXPECT_TRUE(report(row.reference));
  EXPECT_TRUE(s.is_in_memory());
  EXPECT_TRUE(report(row.reference, "dp_2")) << "while its order is not in memory";
}

TEST(archived_payment, is_not_taken_for_a_foreign_one_while_the_store_fails) {
  auto s = archived_sale{};
  std::ignore = s.view(s.wei);  // the store has caught up
  auto store = sql::connection{s.world.folder() / "store.db"};
  store.execute("PRAGMA busy_timeout = 10000");
  store.execute(
      "CREATE TRIGGER broken BEFORE UPDATE ON applied BEGIN SELECT RAISE(ABORT, 'broken'); END");
  ASSERT_TRUE(await_result<void>([&](auto next) {
    auto const any_write = change_balance{.account = account_id{1}, .amount = minor_units{1}};
    s.world.sales().submit_operation(any_write, std::move(next));
  }));
  ASSERT_TRUE(s.town.card.fail_refund(s.payment));
  EXPECT_GE(s.tell(s.town.card.last_webhook).status, 400) << "so the provider repeats it";
  EXPECT_EQ(s.view(s.wei).status, 503);
  EXPECT_FALSE(s.is_in_memory());
}

TEST(balances, are_changed_by_staff_who_saw_them_and_pay_for_tickets) {
  auto world = shop{};
  auto const wei = world.sign_up("wei");
  auto const finance = world.hire("finance", {.username = {}, .role = "finance"});
  auto client = world.connect();
  auto const put = [&](std::string const& whose, int balance, int was) {
    auto headers = as(finance);
    headers.emplace_back("Content-Type", "application/json");
    return client.request("PUT", "/api/v1/admin/balances/" + whose,
                          fmt::format(R"({{"balance":{},"was":{}}})", balance, was), headers);
  };
  EXPECT_EQ(text_at(put("Wei", 50'000, 0), "/balance/amount"), "50000");
  EXPECT_EQ(text_at(put("wei", 50'000, 0), "/balance/amount"), "50000") << "asked again";
  EXPECT_EQ(text_at(put("wei", 70'000, 0), "/code"), "quote_outdated");
  EXPECT_EQ(put("finance", 1, 0).status, 403);
  auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
  auto const paid = client.post("/api/v1/orders/" + text_at(held, "/order_id") + "/payments",
                                R"({"method":"balance"})", as(wei, "p"));
  EXPECT_EQ(text_at(paid, "/status"), "TICKETED") << paid.body;
  auto const left = 50'000 - std::stoi(text_at(held, "/total/amount"));
  EXPECT_EQ(text_at(client.get("/api/v1/balance", as(wei)), "/balance/amount"),
            std::to_string(left));
}

TEST(counter_sale, stores_no_customer_when_the_passenger_has_a_ticket_already) {
  auto world = shop{sale_limits{}};
  auto const boss = world.hire("boss", {.username = {}, .role = "administrator"});
  auto client = world.connect();
  auto const sell = [&](std::string const& key) {
    return client.post("/api/v1/admin/counter/orders", order_body(departure(1)), as(boss, key));
  };
  auto const customers = [&] {
    return parsed(client.get("/api/v1/admin/customers", as(boss)))
        .at("customers")
        .as_array()
        .size();
  };
  ASSERT_EQ(sell("first").status, 201);
  auto const before = customers();
  EXPECT_EQ(text_at(sell("second"), "/code"), "ticket_exists");
  EXPECT_EQ(customers(), before);
}

TEST(cash, is_taken_and_given_back_by_staff) {
  auto world = shop{};
  auto const wei = world.sign_up("wei");
  auto const clerk = world.hire("clerk", {.username = {}, .role = "clerk"});
  auto client = world.connect();
  auto const buy = [&](std::string const& who) {
    return text_at(client.post("/api/v1/orders", order_body(departure(1)), as(who, "h")),
                   "/order_id");
  };
  auto const order = buy(wei);
  auto const cash = std::string{R"({"method":"counter"})"};
  auto const at = [](std::string const& id) { return "/api/v1/admin/orders/" + id + "/payments"; };
  EXPECT_EQ(text_at(client.post(at(buy(clerk)), cash, as(clerk, "own")), "/code"), "own_order");
  auto const paid = client.post(at(order), cash, as(clerk, "c"));
  ASSERT_EQ(paid.status, 200) << paid.body;
  EXPECT_EQ(text_at(paid, "/status"), "TICKETED");
  EXPECT_EQ(client.post(at(order), cash, as(clerk, "c")).header("idempotency-replayed"), "true");

  ASSERT_EQ(client.post("/api/v1/orders/" + order + "/refunds", "{}", as(wei, "r")).status, 200);
  auto const finance = world.hire("finance", {.username = {}, .role = "finance"});
  auto const due = client.get("/api/v1/admin/payouts", as(finance));
  EXPECT_EQ(text_at(due, "/payouts/0/method"), "counter") << due.body;
  auto const settle = "/api/v1/admin/payouts/" + text_at(due, "/payouts/0/payout_id") + "/settle";
  for (auto i = 0; i < 2; ++i) {
    EXPECT_EQ(client.post(settle, R"({"reference":"receipt 7"})", as(finance)).status, 204);
  }
  EXPECT_EQ(text_at(client.get("/api/v1/admin/payouts", as(finance)), "/payouts"), "[]");
}

}  // namespace
}  // namespace chepiao::test::provider_payments_tests
