// The register of vouchers and passes, and who gets to see and spend a code.

#include <string>

#include <gtest/gtest.h>

#include "test/server/api/voucher_shop.h"

namespace chepiao::test::voucher_register_tests {
namespace {

class voucher_register : public voucher_shop {
 protected:
  value search(object const& body = {}) { return staff_post("voucher-searches", body); }
  std::string numbers_for(std::string const& text) {
    return each_of(search({{"text", text}}), "/entries", "/register_id");
  }
  value refunded_as_credit() {
    auto order = take_cash(post("orders", purchase({ride("G1")})));
    by_clerk("counter/" + order_path(order) + "/refunds", {{"as_credit", true}});
    return order;
  }
};

TEST_F(voucher_register, lists_every_kind_and_finds_one_by_number_code_or_booking) {
  auto const gift = take_cash(post("card-orders", {{"product", "gift"}}));
  auto const credit = refunded_as_credit();
  auto const code = goodwill(300);
  take_cash(order_pass());
  pay(post("card-orders", {{"product", "gift"}}));
  auto const held = post("orders", purchase({ride("G2")}));
  post(order_path(held) + "/vouchers", {{"code", code}});

  auto const all = search();
  expect_schema(all, "RegisterPage");
  EXPECT_EQ(each_of(all, "/entries", "/kind"), "gift_card pass goodwill credit gift_card");
  EXPECT_EQ(each_of(all, "/entries", "/state"), "test active ended active active");
  EXPECT_EQ(each_of(all, "/entries", "/owner/username"), "buyer buyer absent buyer buyer");
  EXPECT_FALSE(serialize(all).contains(code.substr(5)));
  EXPECT_EQ(numbers_for("ｖ２"), "V-2");
  EXPECT_EQ(numbers_for(code_of(gift)), "V-1");
  EXPECT_EQ(numbers_for(at(credit, "/reference")), "V-2");
  EXPECT_EQ(numbers_for(at(held, "/reference")), "V-3");
  EXPECT_EQ(numbers_for("nothing"), "");
  EXPECT_EQ(each_of(search({{"kind", "gift_card"}, {"cursor", "V-5"}}), "/entries", "/register_id"),
            "V-1");
  EXPECT_FALSE(serialize(look("logbook")).contains(code_of(gift)));
}

TEST_F(voucher_register, voids_a_voucher_that_an_unpaid_order_holds_for_good) {
  auto const code = code_of(take_cash(post("card-orders", {{"product", "gift"}})));
  auto const held = post("orders", purchase({ride("G1")}));
  post(order_path(held) + "/vouchers", {{"code", code}});
  EXPECT_EQ(at(staff_post("vouchers/V-1/void"), "/entry/state"), "void");
  EXPECT_EQ(staff_refusal("vouchers/V-1/void"), "already_void");
  post(order_path(held) + "/cancel", {});
  world.restart();

  auto const checked = accepted(
      world.connect().post("/api/v1/voucher-balances", serialize(object{{"code", code}}), {}));
  EXPECT_EQ(at(checked, "/balance/amount") + " " + at(checked, "/void"), "0 true");
  auto const details = look("vouchers/V-1");
  expect_schema(details, "RegisterDetails");
  EXPECT_EQ(each_of(details, "/history", "/step"), "returned voided redeemed issued");
  EXPECT_EQ(at(details, "/entry/balance/amount"), "600");
  EXPECT_EQ(at(details, "/payments/0/method"), "counter");
  EXPECT_EQ(at(staff_post("vouchers/V-1/void"), "/entry/balance/amount"), "0");
}

TEST_F(voucher_register, voids_a_pass_and_keeps_its_unused_value_as_a_fee) {
  auto const pass = take_cash(order_pass());
  EXPECT_EQ(at(staff_post("vouchers/V-1/void"), "/entry/state"), "void");
  EXPECT_EQ(staff_refusal("vouchers/V-1/void"), "already_void");
  EXPECT_EQ(at(look("counter/" + order_path(pass) + "/cash"), "/due/amount"), "0");
  wait_days(3);
  auto const fees = "counter/" + order_path(pass) + "/fee-returns";
  EXPECT_EQ(at(staff_post(fees, {{"reason", "other"}}), "/cash_due/amount"), "8000");
}

TEST_F(voucher_register, keeps_a_test_pass_out_of_a_live_shops_searches) {
  auto const pass = pay(order_pass());
  auto const party = object{{"passengers", list{object{{"pass_id", at(pass, "/order_id")}}}}};
  post("parties", party);
  world.backend().sales.writer.take_test_money(test_money::refused);
  EXPECT_EQ(refusal_of("POST", "parties", party), "test_purchase");
}

TEST_F(voucher_register, counts_a_ride_that_goes_back_to_a_pass_as_a_waiver) {
  auto trip = purchase({ride("G1")});
  auto holder = trip.at("passengers").at(0).as_object();
  auto const pass = take_cash(post("card-orders", {{"product", "ten"}, {"holder", holder}}));
  holder["pass_id"] = at(pass, "/order_id");
  trip["passengers"] = list{holder};
  auto const used = order_path(post("orders", trip));
  send("POST", used + "/payments", {{"method", "balance"}}, buyer);
  accepted(send("PUT", "admin/role-limits/support",
                {{"goodwill", 0}, {"waiver", 999}, {"cash_transfer", 0}}, staff));
  auto const sue = world.hire("sue", {.username = {}, .role = "support"});
  EXPECT_EQ(
      text_at(send("POST", "admin/" + used + "/refunds", {{"reason", "other"}}, sue), "/code"),
      "approval_required");
  EXPECT_EQ(at(look("approvals"), "/approvals/0/amount/amount"), "1000");
}

TEST_F(voucher_register, shows_no_staff_the_credit_of_an_online_buyer) {
  auto const order = refunded_as_credit();
  for (auto const& token : {clerk, staff}) {
    EXPECT_EQ(send("GET", "admin/counter/" + order_path(order) + "/voucher", {}, token).status,
              403);
  }
  EXPECT_EQ(at(get(order_path(order) + "/voucher"), "/balance/amount"), "1000");
}

TEST_F(voucher_register, lets_nobody_spend_their_own_goodwill) {
  auto const code = object{{"code", goodwill(300)}};
  auto const own = accepted(send("POST", "orders", purchase({ride("G1")}), staff));
  EXPECT_EQ(text_at(send("POST", order_path(own) + "/vouchers", code, staff), "/code"),
            "own_voucher");
  EXPECT_EQ(
      text_at(send("POST", "admin/counter/" + order_path(own) + "/vouchers", code, clerk), "/code"),
      "own_voucher");
  auto const others = accepted(send("POST", "orders", purchase({ride("G1")}), clerk));
  EXPECT_EQ(send("POST", order_path(others) + "/vouchers", code, clerk).status, 200);
}

TEST_F(voucher_register, shows_a_sold_code_only_to_its_seller_who_cannot_spend_it) {
  auto const gift =
      take_cash(by_clerk("counter/card-orders", {{"card", object{{"product", "gift"}}}}));
  auto const read = [&](std::string const& token) {
    return send("GET", "admin/counter/" + order_path(gift) + "/voucher", {}, token);
  };
  auto const code = at(accepted(read(clerk)), "/code");
  EXPECT_EQ(read(staff).status, 403);
  auto const own = order_path(accepted(send("POST", "orders", purchase({ride("G1")}), clerk)));
  EXPECT_EQ(text_at(send("POST", own + "/vouchers", {{"code", code}}, clerk), "/code"),
            "own_voucher");
  world.advance(std::chrono::minutes{15});
  EXPECT_EQ(read(world.sign_in("clerk")).status, 403);
}

TEST_F(voucher_register, lets_one_clerk_hand_a_walk_in_the_replacement_of_a_void_voucher) {
  auto const lost = object{{"code", goodwill(1'000)}};
  auto const order = "counter/" + order_path(by_clerk("counter/orders", purchase({ride("G1")})));
  by_clerk(order + "/vouchers", lost);
  staff_post("voucher-voids", lost);
  staff_post("departures/" + at(ride("G1"), "/departure_id") + "/cancel", {});
  auto const read = [&](std::string const& token) {
    return send("GET", "admin/" + order + "/voucher", {}, token);
  };
  EXPECT_EQ(text_at(read(clerk), "/balance/amount"), "1000");
  EXPECT_EQ(read(staff).status, 403);
  world.advance(std::chrono::minutes{15});
  EXPECT_EQ(read(world.sign_in("clerk")).status, 403);
}

TEST_F(voucher_register, gives_the_refund_of_a_void_voucher_to_a_new_one_that_the_buyer_sees) {
  auto const lost = object{{"code", goodwill(1'000)}};
  auto const order = order_path(post("orders", purchase({ride("G1")})));
  post(order + "/vouchers", lost);
  staff_post("voucher-voids", lost);
  staff_post("departures/" + at(ride("G1"), "/departure_id") + "/cancel", {});
  auto const entry = [&](value const& code) {
    return staff_post("voucher-searches", {{"text", code}}).at("entries").at(0);
  };
  EXPECT_EQ(at(entry(lost.at("code")), "/balance/amount"), "0");
  auto const replacement = entry(get(order + "/voucher?refunded_to=0").at("code"));
  EXPECT_EQ(at(replacement, "/state"), "active");
  EXPECT_EQ(at(replacement, "/balance/amount"), "1000");
}

TEST_F(voucher_register, names_what_an_account_holds_before_it_is_deleted) {
  auto farewell = object{{"username", "buyer"}, {"password", "correct horse"}};
  auto const code = code_of(refunded_as_credit());
  EXPECT_EQ(refusal_of("POST", "me/erasure", farewell), "account_holds_value");
  accepted(send("PUT", "admin/balances/buyer", {{"balance", 700}, {"was", 0}}, staff));

  auto const held = get("me/holdings");
  expect_schema(held, "Holdings");
  EXPECT_EQ(at(held, "/balance/amount") + " " + at(held, "/vouchers/0/code"), "700 " + code);
  EXPECT_EQ(get("me/data").at("holdings"), held);
  auto const customer = "customers/" + at(search(), "/entries/0/owner/customer_id");
  EXPECT_FALSE(serialize(look(customer + "/data")).contains(code));
  EXPECT_EQ(text_at(world.connect().request("DELETE", "/api/v1/admin/" + customer, "", as(staff)),
                    "/code"),
            "account_holds_value");

  farewell["forfeit"] = true;
  EXPECT_EQ(send("POST", "me/erasure", farewell, buyer).status, 204);
  EXPECT_EQ(at(search(), "/entries/0/state"), "active");
}

}  // namespace
}  // namespace chepiao::test::voucher_register_tests
