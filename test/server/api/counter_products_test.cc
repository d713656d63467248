#include <fstream>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "test/agency/reports/readers.h"
#include "test/server/api/booking_shop.h"

// Fares, extras, passes, gift cards and vouchers at the counter.

namespace chepiao::test::counter_products_tests {
namespace {

constexpr auto kProducts = R"(
[[product]]
code = "flex"
name_en = "Flex"
default = true
[[product]]
code = "saver"
name_en = "Saver"
percent = 70
[[product]]
code = "bicycle"
kind = "extra"
name_en = "Bicycle"
amount = 300
capacity = 1
channels = ["counter"]
[[product]]
code = "ten"
kind = "pass"
name_en = "Ten trips"
amount = 8000
rides = 10
valid_days = 30
[[product]]
code = "gift"
kind = "gift_card"
name_en = "Gift card"
amount = 600
[discounts]
return_percent = 10
)";

class counter_products : public booking_shop {
 protected:
  static small_world with_products() {
    auto out = network();
    out.after_sale = rulebook::parse(kFreeRules, "rules.toml");
    out.prices.categories.push_back({.name = {"senior", "长者", "Senior"}, .percent = 50});
    out.products = product_book::parse(kProducts, "products.toml");
    out.products.bind(out.schedule, out.prices);
    return out;
  }
  counter_products() : booking_shop{sale_limits::guest_rule::on, with_products()} {
    shift = at(counter("shifts", {{"opening_float", 0}}), "/shift_id");
  }

  std::string hire(std::string const& name, std::string const& role) {
    return world.hire(name, {.username = {}, .role = role});
  }
  value counter(std::string const& path, object const& body = {}) {
    return accepted(send("POST", "admin/" + path, body, clerk));
  }
  std::string counter_refusal(std::string const& path, object const& body = {}) {
    return text_at(send("POST", "admin/" + path, body, clerk), "/code");
  }
  static std::string counter_path(value const& order) { return "counter/" + order_path(order); }
  value take_cash(value const& order) {
    return counter(order_path(order) + "/payments", {{"method", "counter"}});
  }
  http_response voucher_of(value const& order, std::string const& token) {
    return send("GET", "admin/" + counter_path(order) + "/voucher", {}, token);
  }
  value sell_gift_card() {
    return take_cash(counter("counter/card-orders", {{"card", object{{"product", "gift"}}}}));
  }
  static object pass_for(int holder) {
    return {
        {"card", object{{"product", "ten"}, {"holder", boost::json::parse(passenger(holder))}}}};
  }
  object ride_with_pass(value const& pass, int holder, char const* number) const {
    auto who = boost::json::parse(passenger(holder)).as_object();
    who["pass_id"] = pass.at("order_id");
    return {{"legs", list{ride(number)}}, {"passengers", list{who}}};
  }
  std::string cash_in_drawer() {
    return text_at(send("GET", "admin/shifts/" + shift, {}, staff), "/expected/amount");
  }
  std::string audit_log() { return send("GET", "admin/logbook", {}, staff).body; }

  std::string clerk = hire("clerk", "clerk");
  std::string shift;
};

TEST_F(counter_products, sells_a_fare_with_an_extra_and_a_promo_code_at_its_quote) {
  staff_post("promo-codes", {{"code", "SPRING"}, {"amount_off", 50}});
  auto sale = purchase({ride("G1")});
  sale["legs"].at(0).as_object()["product"] = "saver";
  auto& who = sale["passengers"].at(0).as_object();
  who["type"] = "senior";
  who["extras"] = list{object{{"code", "bicycle"}}};
  sale["promo_code"] = "spring";
  auto const quote = counter("counter/order-quotes", sale);
  expect_schema(quote, "OrderQuote");
  EXPECT_EQ(at(quote, "/total/amount"), "600");  // 10.00 at 50 % and 70 %, plus 3.00, less 0.50

  auto other = purchase({ride("G1")});
  other["quote"] = sale["quote"] = quote.at("quote");
  EXPECT_EQ(counter_refusal("counter/orders", other), "quote_invalid");
  auto const sold = take_cash(counter("counter/orders", sale));
  EXPECT_EQ(at(sold, "/promo_code"), "SPRING");
  EXPECT_EQ(cash_in_drawer(), "600");

  auto const chart = accepted(
      send("GET", "admin/departures/" + at(ride("G1"), "/departure_id") + "/chart", {}, staff));
  expect_schema(chart, "DepartureChart");
  EXPECT_EQ(at(chart, "/tickets/0/passenger_type"), "senior");
  EXPECT_EQ(at(chart, "/tickets/0/product/code"), "saver");
  EXPECT_EQ(at(chart, "/tickets/0/extras/0/name_en"), "Bicycle");
}

TEST_F(counter_products, gives_the_return_discount_but_no_code_that_needs_an_account) {
  auto sale = purchase({ride("G1"), ride("G32")});
  staff_post("promo-codes", {{"code", "ONCE"}, {"amount_off", 50}, {"max_uses_per_account", 1}});
  EXPECT_EQ(at(counter("counter/order-quotes", sale), "/total/amount"), "1800");
  sale["promo_code"] = "ONCE";
  EXPECT_EQ(counter_refusal("counter/orders", sale), "promo_code_needs_account");
}

TEST_F(counter_products, limits_the_voucher_codes_that_staff_may_guess) {
  auto const code = at(staff_post("vouchers", {{"amount", 100}, {"reason", "Delay"}}), "/code");
  auto const held = counter("counter/orders", purchase({ride("G1")}));
  for (auto const& path : {counter_path(held) + "/vouchers", std::string{"voucher-voids"}}) {
    auto const guesser = world.hire("guesser" + std::to_string(++serial));
    for (auto i = 0; i < 10; ++i) {
      EXPECT_EQ(text_at(send("POST", "admin/" + path, {{"code", "WRONG"}}, guesser), "/code"),
                "unknown_voucher");
    }
    EXPECT_EQ(send("POST", "admin/" + path, {{"code", code}}, guesser).status, 429);
  }
}

TEST_F(counter_products, refuses_a_goodwill_key_with_another_amount) {
  auto const issue = [&](int amount) {
    return world.connect().post("/api/v1/admin/vouchers",
                                serialize(object{{"amount", amount}, {"reason", "Delay"}}),
                                as(staff, "once"));
  };
  auto const code = text_at(issue(100), "/code");
  world.restart();
  EXPECT_EQ(text_at(issue(200), "/code"), "idempotency_key_reused");
  EXPECT_EQ(text_at(issue(100), "/code"), code);
}

TEST_F(counter_products, writes_to_the_holder_about_a_ride_on_a_pass) {
  EXPECT_EQ(text_at(send("GET", "admin/counter/tenders", {}, clerk), "/passes_sold"), "false");
  auto card = pass_for(900);
  card["email"] = "otto@example.org";
  card["language"] = "en";
  auto const pass = take_cash(counter("counter/card-orders", card));
  auto const held = counter("counter/orders", ride_with_pass(pass, 900, "G1"));
  if (at(held, "/status") == "RESERVED") take_cash(held);
  auto const preview = staff_post(
      "departures/" + at(ride("G1"), "/departure_id") + "/message-previews", {{"text", "Bay 4"}});
  EXPECT_EQ(at(preview, "/unreachable"), "[]");
  EXPECT_EQ(each_of(preview, "/emails", "/language"), "en");
  EXPECT_EQ(text_at(send("GET", "admin/counter/tenders", {}, clerk), "/passes_sold"), "true");
}

TEST_F(counter_products, takes_a_gift_card_and_the_rest_in_cash) {
  auto const gift = sell_gift_card();
  auto const code = text_at(voucher_of(gift, clerk), "/code");
  auto const held = counter("counter/orders", purchase({ride("G1")}));
  EXPECT_EQ(counter_refusal(counter_path(held) + "/vouchers", {{"code", "WRONG"}}),
            "unknown_voucher");
  auto const part = counter(counter_path(held) + "/vouchers", {{"code", code}});
  EXPECT_EQ(at(part, "/paid_by_voucher/amount"), "600");
  EXPECT_EQ(at(part, "/due/amount"), "400");
  EXPECT_EQ(at(take_cash(held), "/status"), "TICKETED");
  EXPECT_EQ(cash_in_drawer(), "1000");
  EXPECT_EQ(counter_refusal(counter_path(gift) + "/refunds"), "gift_card_used");

  EXPECT_EQ(at(counter(counter_path(held) + "/refunds"), "/cash_paid_out/amount"), "400");
  EXPECT_EQ(text_at(voucher_of(gift, clerk), "/balance/amount"), "600");
  EXPECT_EQ(at(counter(counter_path(gift) + "/refunds"), "/cash_paid_out/amount"), "600");
  EXPECT_EQ(cash_in_drawer(), "0");
  EXPECT_FALSE(audit_log().contains(code));
}

TEST_F(counter_products, shows_a_code_only_to_who_sold_it) {
  auto const gift = sell_gift_card();
  EXPECT_EQ(voucher_of(gift, hire("colleague", "clerk")).status, 403);
  EXPECT_EQ(voucher_of(gift, hire("helpdesk", "support")).status, 403);
  EXPECT_EQ(voucher_of(gift, hire("books", "finance")).status, 403);
  EXPECT_EQ(voucher_of(pay(post("card-orders", {{"product", "gift"}})), clerk).status, 403);
  auto const unpaid = counter("counter/card-orders", {{"card", object{{"product", "gift"}}}});
  EXPECT_EQ(text_at(voucher_of(unpaid, clerk), "/code"), "unknown_voucher");
}

TEST_F(counter_products, keeps_the_code_of_goodwill_out_of_the_audit_log) {
  auto const code = at(staff_post("vouchers", {{"amount", 1500}, {"reason", "Late bus"}}), "/code");
  auto const held = counter("counter/orders", purchase({ride("G1")}));
  EXPECT_EQ(at(counter(counter_path(held) + "/vouchers", {{"code", code}}), "/status"), "TICKETED");
  EXPECT_EQ(at(staff_post("voucher-voids", {{"code", code}}), "/balance/amount"), "500");
  EXPECT_EQ(at(post("voucher-checks", {{"code", code}}), "/balance/amount"), "0");
  EXPECT_EQ(cash_in_drawer(), "0");
  auto const log = audit_log();
  EXPECT_TRUE(log.contains("Late bus") && log.contains("voucher-voids")) << log;
  EXPECT_FALSE(log.contains(code)) << log;
}

TEST_F(counter_products, refunds_as_credit_without_paying_out_cash) {
  auto const sold = take_cash(counter("counter/orders", purchase({ride("G1")})));
  auto const result = counter(booking_path(sold) + "/refunds",
                              {{"ticket_ids", tickets_of(sold)}, {"as_credit", true}});
  EXPECT_EQ(at(result, "/cash_paid_out/amount"), "0");
  EXPECT_EQ(at(result, "/order/refunded_as_credit/amount"), "1000");
  EXPECT_EQ(text_at(voucher_of(sold, clerk), "/balance/amount"), "1000");
  EXPECT_EQ(cash_in_drawer(), "1000");
}

TEST_F(counter_products, sells_finds_uses_and_refunds_a_pass) {
  auto const pass = take_cash(counter("counter/card-orders", pass_for(900)));
  auto const found = counter("order-searches", {{"q", pass.at("reference")}, {"scope", "booking"}});
  EXPECT_EQ(at(found, "/orders/0/card/code"), "ten");
  EXPECT_EQ(at(found, "/orders/0/channel"), "counter");
  for (auto const& path : {booking_path(pass), order_path(pass) + "/timeline?scope=booking",
                           counter_path(pass) + "/cash?scope=booking"}) {
    EXPECT_EQ(send("GET", "admin/" + path, {}, clerk).status, 200) << path;
  }
  EXPECT_EQ(text_at(send("GET", "admin/" + order_path(pass) + "/passengers", {}, staff),
                    "/passengers/0/document_number"),
            "PX000900");

  EXPECT_EQ(counter_refusal("counter/orders", ride_with_pass(pass, 901, "G1")), "unknown_pass");
  auto const trip = take_cash(counter("counter/orders", ride_with_pass(pass, 900, "G1")));
  EXPECT_EQ(at(trip, "/tickets/0/pass/code"), "ten");
  EXPECT_EQ(cash_in_drawer(), "8000");
  EXPECT_EQ(counter_refusal(counter_path(pass) + "/refunds"), "pass_has_reservations");
  counter(counter_path(trip) + "/refunds");
  EXPECT_EQ(at(counter(counter_path(pass) + "/refunds"), "/cash_paid_out/amount"), "8000");
  EXPECT_FALSE(audit_log().contains("PX000900"));
}

TEST_F(counter_products, sells_a_pass_to_an_account_that_then_reserves_in_the_shop) {
  auto sale = pass_for(900);
  sale["username"] = "nobody";
  EXPECT_EQ(counter_refusal("counter/card-orders", sale), "unknown_account");
  sale["username"] = "clerk";
  EXPECT_EQ(counter_refusal("counter/card-orders", sale), "own_order");
  sale["username"] = "buyer";
  auto const dropped = counter("counter/card-orders", sale);
  EXPECT_EQ(at(counter(counter_path(dropped) + "/cancel"), "/status"), "CANCELLED");
  EXPECT_EQ(counter_refusal(counter_path(post("card-orders", {{"product", "gift"}})) + "/cancel"),
            "not_counter_order");

  auto const pass = take_cash(counter("counter/card-orders", sale));
  EXPECT_EQ(each_of(get("passes"), "/orders", "/order_id"), at(pass, "/order_id"));
  auto const barcode = get(order_path(pass) + "/pass").at("barcode");
  EXPECT_EQ(each_of(counter("order-searches", {{"q", barcode}}), "/orders", "/order_id"),
            at(pass, "/order_id"));
  EXPECT_EQ(at(post("orders", ride_with_pass(pass, 900, "G1")), "/total/amount"), "0");
}

TEST_F(counter_products, orders_a_card_once_for_a_key) {
  auto const order = [&](int holder) {
    return world.connect().post("/api/v1/admin/counter/card-orders",
                                boost::json::serialize(pass_for(holder)), as(clerk, "same"));
  };
  EXPECT_EQ(text_at(order(900), "/order_id"), text_at(order(900), "/order_id"));
  EXPECT_EQ(text_at(order(901), "/code"), "idempotency_key_reused");
}

TEST_F(counter_products, stores_no_guest_for_a_refused_card) {
  auto const order = [&](object const& card, char const* email) {
    return world.connect().post("/api/v1/admin/counter/card-orders",
                                boost::json::serialize(object{{"card", card}, {"email", email}}),
                                as(clerk, "same"));
  };
  auto late = pass_for(900).at("card").as_object();
  late["first_day"] = "2020-01-01";
  EXPECT_EQ(text_at(order(late, "a@example.com"), "/field"), "first_day");
  EXPECT_EQ(text_at(order({{"product", "gift"}, {"price", 500}}, "b@example.com"), "/code"),
            "quote_outdated");
  // A stored guest would keep the key to its own address.
  EXPECT_EQ(text_at(order({{"product", "gift"}, {"price", 600}}, "c@example.com"), "/status"),
            "RESERVED");
}

TEST_F(counter_products, adds_and_removes_an_extra_that_only_the_counter_sells) {
  auto const extras = [](value const& order, list const& wanted) {
    return object{
        {"tickets", list{object{{"ticket_id", tickets_of(order).at(0)}, {"extras", wanted}}}}};
  };
  auto const sold = take_cash(counter("counter/orders", purchase({ride("G1")})));
  auto body = extras(sold, list{object{{"code", "bicycle"}}});
  auto const quote = counter(counter_path(sold) + "/extras-quotes", body);
  EXPECT_EQ(at(quote, "/to_pay/amount"), "300");
  body["quote"] = quote.at("quote");
  auto const with = take_cash(counter(counter_path(sold) + "/extras", body).at("order"));
  EXPECT_EQ(at(with, "/replaces/extras_only"), "true");
  EXPECT_EQ(at(with, "/tickets/0/seat"), at(sold, "/tickets/0/seat"));
  EXPECT_EQ(cash_in_drawer(), "1300");
  EXPECT_EQ(at(counter(counter_path(with) + "/extras", extras(with, {})), "/cash_paid_out/amount"),
            "300");
  EXPECT_EQ(cash_in_drawer(), "1000");
}

TEST_F(counter_products, changes_the_fare_on_the_same_train) {
  auto leg = ride("G1");
  leg["product"] = "saver";
  auto const sold = take_cash(counter("counter/orders", purchase({leg})));
  leg["product"] = "flex";
  auto const made = counter(booking_path(sold) + "/changes", change_of(tickets_of(sold), {leg}));
  EXPECT_EQ(at(take_cash(made.at("order")), "/tickets/0/product/code"), "flex");
  EXPECT_EQ(cash_in_drawer(), "1000");
}

TEST_F(counter_products, prints_the_credit_of_a_booking_that_keeps_other_tickets) {
  auto const sold = take_cash(counter("counter/orders", purchase({ride("G1"), ride("G32")})));
  auto const bicycle =
      object{{"ticket_id", tickets_of(sold).at(0)}, {"extras", list{object{{"code", "bicycle"}}}}};
  take_cash(counter(counter_path(sold) + "/extras", {{"tickets", list{bicycle}}}).at("order"));
  counter(booking_path(sold) + "/refunds",
          {{"ticket_ids", list{tickets_of(sold).at(1)}}, {"as_credit", true}});
  auto const code = text_at(voucher_of(sold, clerk), "/code");
  auto const pages_for = [&](std::string const& token) {
    auto const folder = temporary_folder{};
    auto const path = "admin/" + counter_path(sold) + "/tickets.pdf?scope=booking&lang=en";
    std::ofstream{folder.path() / "a.pdf", std::ios::binary} << send("GET", path, {}, token).body;
    return sheets::test::pdf_pages(folder.path() / "a.pdf");
  };
  auto const pages = pages_for(clerk);
  ASSERT_EQ(pages.size(), 3U);
  EXPECT_TRUE(pages[0].contains("Bicycle") && pages[1].contains(code)) << pages[0] << pages[1];
  for (auto const& page : pages_for(hire("colleague", "clerk"))) {
    EXPECT_FALSE(page.contains(code));
  }
}

}  // namespace
}  // namespace chepiao::test::counter_products_tests
