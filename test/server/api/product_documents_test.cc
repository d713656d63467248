#include <string>

#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// Passes at the gate, and products on documents and invoices. Tax is 9 %, and 20 % on the extra
// "tandem" and the fare "luxury".

namespace chepiao::test::product_document_tests {
namespace {

small_world world_with_cards() {
  auto world = shop_world();
  world.prices.categories = {{.name = {"senior", "老年", "Senior"},
                              .percent = 50,
                              .proof_zh = "老年证",
                              .proof_en = "Senior card"}};
  world.products = product_book::parse(R"(product = [
  { code = "luxury", name_en = "Luxury", percent = 0, amount = 6000 },
  { code = "tandem", name_en = "Tandem", kind = "extra", amount = 1200 },
  { code = "ten", name_en = "Ten trips", kind = "pass", amount = 109000, rides = 10, valid_days = 30, refund_fee_percent = 10 },
  { code = "gift", kind = "gift_card", amount = 2500 },
])",
                                       "products.toml");
  auto rules = std::string{kFreeRules};
  rules.replace(rules.find("percent = 0"), 11, "percent = 10");
  world.after_sale = rulebook::parse(rules, "rules.toml");
  return world;
}

sale_limits with_optional_documents() {
  auto out = shop::generous();
  out.identity_documents = sale_limits::identity_rule::optional;
  return out;
}

class product_documents : public testing::Test {
 protected:
  static constexpr auto kHolder =
      R"("name":"Ana","document_type":"passport","document_number":"PX000001","type":"senior")";

  product_documents() { world_.advance(std::chrono::hours{5}); }  // both trains are within a day

  http_response post(std::string const& path, std::string const& body, std::string const& token) {
    return client_.post("/api/v1" + path, body, as(token, fmt::format("k{}", ++keys_)));
  }
  http_response get(std::string const& order, std::string const& path) {
    return client_.get("/api/v1/orders/" + order + path, as(ana_));
  }
  std::string paid(http_response const& held) {
    auto id = text_at(held, "/order_id");
    if (text_at(held, "/status") == "RESERVED") {
      EXPECT_EQ(post("/orders/" + id + "/payments", R"({"method":"sandbox"})", ana_).status, 200);
    }
    return id;
  }
  std::string buy_pass() {
    return paid(
        post("/card-orders", fmt::format(R"({{"product":"ten","holder":{{{}}}}})", kHolder), ana_));
  }
  std::string book(std::uint32_t service, std::string const& more, std::string const& fare = "") {
    return paid(post("/orders",
                     fmt::format(R"({{"legs":[{{"departure_id":"{}","from":"Aton","to":"Bton",)"
                                 R"("class":"second"{}}}],"passengers":[{{{}{}}}]}})",
                                 departure(service), fare, kHolder, more),
                     ana_));
  }
  std::string reserve(std::string const& pass, std::uint32_t service) {
    return book(service, R"(,"extras":[{"code":"tandem"}],"pass_id":")" + pass + "\"");
  }
  http_response scan(std::string const& pass, std::string const& more = "") {
    auto const barcode = text_at(get(pass, "/pass"), "/barcode");
    return post("/checkins", R"({"barcode":")" + barcode + "\"" + more + "}", staff_);
  }
  static std::string at(std::uint32_t service) {
    return R"(,"departure_id":")" + departure(service) + "\"";
  }
  http_response invoice(std::string const& order) {
    auto headers = as(ana_);
    headers.emplace_back("Content-Type", "application/json");
    return client_.request("PUT", "/api/v1/orders/" + order + "/invoice", R"({"name":"A Ltd"})",
                           headers);
  }
  void refund(std::string const& order) {
    auto const done = post("/orders/" + order + "/refunds", "{}", ana_);
    EXPECT_EQ(done.status, 200) << done.body;
  }

  shop world_{with_optional_documents(), world_with_cards()};
  std::string staff_ = world_.hire("staff");
  std::string ana_ = world_.sign_up("ana");
  http_client client_ = world_.connect();
  int keys_ = 0;
};

TEST_F(product_documents, a_pass_checks_in_its_reservation_on_the_departure_of_the_gate) {
  auto const pass = buy_pass();
  EXPECT_EQ(text_at(scan(pass), "/code"), "pass_not_reserved");
  auto const ride = reserve(pass, 1);
  EXPECT_EQ(text_at(scan(pass, at(0)), "/code"), "pass_not_reserved");
  auto const admitted = scan(pass, at(1));
  EXPECT_EQ(text_at(admitted, "/ticket_id"), ride + "-1");
  EXPECT_EQ(text_at(admitted, "/passenger_type_name/name_en"), "Senior");
  EXPECT_EQ(text_at(admitted, "/proof_en"), "Senior card");
  EXPECT_EQ(text_at(admitted, "/extras/0/name_en"), "Tandem");
  EXPECT_EQ(text_at(scan(pass, at(1)), "/code"), "already_checked_in");
}

TEST_F(product_documents, a_pass_uses_its_nearest_ride_and_no_other_until_that_is_over) {
  auto const pass = buy_pass();
  auto const later = reserve(pass, 1);
  auto const first = reserve(pass, 0);
  EXPECT_EQ(text_at(scan(pass), "/ticket_id"), first + "-1");
  EXPECT_EQ(text_at(scan(pass), "/code"), "already_checked_in");
  EXPECT_EQ(text_at(scan(pass, at(1)), "/ticket_id"), later + "-1");
}

TEST_F(product_documents, an_offline_gate_finds_a_pass_in_its_list_and_reports_the_reservation) {
  auto const pass = buy_pass();
  auto const ride = reserve(pass, 1);
  auto const admin = "/api/v1/admin/departures/" + departure(1);
  EXPECT_EQ(text_at(client_.get(admin + "/boarding", as(staff_)), "/tickets/0/pass_id"), pass);
  auto const manifest = client_.get(admin + "/manifest?format=csv&lang=en", as(staff_)).body;
  EXPECT_TRUE(manifest.contains("Senior") && manifest.contains("Pass: Ten trips, Tandem"))
      << manifest;
  auto const named = [](std::string const& order) { return R"(,"ticket_id":")" + order + "-1\""; };
  EXPECT_EQ(text_at(scan(pass, named(book(0, ""))), "/code"), "pass_not_reserved");
  refund(ride);
  EXPECT_EQ(text_at(scan(pass, named(ride)), "/code"), "already_refunded");
}

TEST_F(product_documents, a_card_has_its_own_documents_until_it_is_refunded) {
  auto const pass = buy_pass();
  auto const gift = paid(post("/card-orders", R"({"product":"gift"})", ana_));
  EXPECT_TRUE(get(pass, "/pass.pdf?lang=en").body.starts_with("%PDF-"));
  EXPECT_EQ(get(pass, "/pass/aztec.svg").header("content-type"), "image/svg+xml");
  EXPECT_TRUE(get(gift, "/voucher.pdf").body.starts_with("%PDF-"));
  auto const clerk = world_.hire("clerk", {.username = {}, .role = "clerk"});
  auto const printed = [&](std::string const& order) {
    return client_.get("/api/v1/admin/counter/orders/" + order + "/tickets.pdf", as(clerk)).status;
  };
  EXPECT_EQ(printed(pass), 200);
  EXPECT_EQ(printed(gift), 404) << "a clerk who did not sell it does not see its code";
  for (auto const* path : {"/tickets.pdf", "/journey.ics", "/tickets/1/qr.svg", "/voucher.pdf"}) {
    EXPECT_EQ(get(pass, path).status, 404) << path;
  }
  for (auto const* path : {"/tickets.pdf", "/calendar.ics", "/invoices.pdf"}) {
    EXPECT_EQ(client_.get("/api/v1/bookings/" + gift + path, as(ana_)).status, 404) << path;
  }
  EXPECT_EQ(get(gift, "/pass").status, 404);
  EXPECT_EQ(invoice(gift).status, 404);
  refund(pass);
  refund(gift);
  EXPECT_EQ(get(pass, "/pass.pdf").status, 404);
  EXPECT_EQ(get(gift, "/voucher.pdf").status, 404);
}

TEST_F(product_documents, a_calendar_names_the_type_the_fare_and_the_extras) {
  auto const order = book(1, R"(,"extras":[{"code":"tandem"}])", R"(,"product":"luxury")");
  auto file = get(order, "/journey.ics?lang=en").body;
  for (auto fold = file.find("\r\n "); fold != std::string::npos; fold = file.find("\r\n ")) {
    file.erase(fold, 3);
  }
  EXPECT_TRUE(file.contains("Senior · Luxury · Tandem")) << file;
}

TEST_F(product_documents, an_extra_is_invoiced_and_credited_at_its_own_rate) {
  auto const pass = buy_pass();
  EXPECT_EQ(text_at(invoice(pass), "/invoices/0/tax/amount"), "9000");
  auto const order = book(1, R"(,"extras":[{"code":"tandem"}])");
  auto const fare = std::stoi(text_at(get(order, ""), "/total/amount")) - 1'200;
  auto const tax_in = [](int gross) { return gross - (gross * 1000 + 545) / 1090; };
  EXPECT_EQ(std::stoi(text_at(invoice(order), "/invoices/0/tax/amount")), tax_in(fare) + 200);
  EXPECT_TRUE(get(order, "/invoice.xml").body.contains("Tandem × 1, G2"));
  refund(order);
  auto const all = get(order, "/invoice");
  auto const fee = (fare + 1'200) / 10;
  EXPECT_EQ(std::stoi(text_at(all, "/invoices/1/total/amount")), fare + 1'200 - fee);
  EXPECT_EQ(std::stoi(text_at(all, "/invoices/1/tax/amount")), tax_in(fare - fee) + 200);
  refund(pass);
  EXPECT_EQ(text_at(get(pass, "/invoice"), "/invoices/1/total/amount"), "98100");
}

TEST_F(product_documents, a_fee_at_a_rate_that_was_not_invoiced_gets_a_new_invoice_once) {
  auto const order = book(1, "", R"(,"product":"luxury")");
  EXPECT_EQ(text_at(invoice(order), "/invoices/0/tax/amount"), "1000");
  refund(order);
  auto const all = get(order, "/invoice");
  EXPECT_EQ(text_at(all, "/invoices/1/tax/amount"), "1000");
  EXPECT_EQ(text_at(all, "/invoices/2/total/amount"), "600");
  EXPECT_EQ(text_at(all, "/invoices/2/tax/amount"), "50");
  EXPECT_EQ(get(order, "/invoice").body, all.body);
}

TEST_F(product_documents, a_voucher_lowers_no_invoice) {
  auto const gift = paid(post("/card-orders", R"({"product":"gift"})", ana_));
  auto const code = text_at(get(gift, "/voucher"), "/code");
  auto const held = post("/orders", order_body(departure(1)), ana_);
  auto const path = "/orders/" + text_at(held, "/order_id") + "/vouchers";
  auto const redeemed = post(path, R"({"code":")" + code + "\"}", ana_);
  EXPECT_EQ(text_at(invoice(paid(redeemed)), "/invoices/0/total/amount"),
            text_at(held, "/total/amount"));
}

TEST_F(product_documents, the_fee_for_a_removed_extra_is_not_invoiced_as_a_change_fee) {
  auto const order = book(1, R"(,"extras":[{"code":"tandem"}])");
  auto const without =
      paid(post("/orders/" + order + "/extras",
                R"({"tickets":[{"ticket_id":")" + order + R"(-1","extras":[]}]})", ana_));
  invoice(without);
  EXPECT_TRUE(get(without, "/invoice.xml").body.contains("Fee for removed extras"));
}

TEST_F(product_documents, the_settings_refuse_two_tax_rates_for_a_product_from_one_day) {
  auto headers = as(staff_, "rates");
  headers.emplace_back("Content-Type", "application/json");
  auto const saved =
      client_.request("PATCH", "/api/v1/admin/catalog/settings", R"({"values":{"tax-rates":[
      {"from":"2026-01-01","permille":190,"products":["tandem","luxury"]},
      {"from":"2026-01-01","permille":70,"products":["luxury"]}]}})",
                      headers);
  EXPECT_TRUE(text_at(saved, "/field").ends_with("tax-rates[1].products")) << saved.body;
}

TEST_F(product_documents, the_settings_refuse_a_tax_rate_for_an_unknown_product) {
  auto const save = [&](std::string const& code) {
    auto headers = as(staff_, code);
    headers.emplace_back("Content-Type", "application/json");
    return client_.request("PATCH", "/api/v1/admin/catalog/settings",
                           R"({"dry_run":true,"values":{"tax-rates":[)"
                           R"({"from":"2026-01-01","permille":190,"products":[")" +
                               code + R"("]}]}})",
                           headers);
  };
  auto const misspelt = save("tandum");
  EXPECT_TRUE(text_at(misspelt, "/field").ends_with("tax-rates[0].products")) << misspelt.body;
  EXPECT_TRUE(misspelt.body.contains("tandem")) << misspelt.body;
  EXPECT_EQ(save("standard").status, 200) << "a product without a rate";
  EXPECT_EQ(save("tandem").status, 200) << "in the rates in force";
}

TEST_F(product_documents, the_counter_takes_a_pass_without_a_document_only_in_its_holders_name) {
  auto const pass =
      paid(post("/card-orders", R"({"product":"ten","holder":{"name":"René Card"}})", ana_));
  auto const sell = [&](std::string const& path, char const* name) {
    return post(
        "/admin/counter/" + path,
        fmt::format(R"({{"legs":[{{"departure_id":"{}","from":"Aton","to":"Bton",)"
                    R"("class":"second"}}],"passengers":[{{"name":"{}","pass_id":"{}"}}]}})",
                    departure(1), name, pass),
        staff_);
  };
  for (auto const* path : {"order-quotes", "orders"}) {
    auto const other = sell(path, "Somebody Else");
    EXPECT_EQ(text_at(other, "/code"), "unknown_pass");
    EXPECT_EQ(text_at(other, "/field"), "passengers[0].pass_id");
    EXPECT_EQ(text_at(sell(path, "CARD  rene"), "/total/amount"), "0");
  }
}

}  // namespace
}  // namespace chepiao::test::product_document_tests
