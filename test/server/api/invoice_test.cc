#include <gtest/gtest.h>

#include "test/server/api/shop.h"

// Somebody who travels for a company wants an invoice. Tickets from Aton to Cton are sold at the
// shop's price; 9 % of it is tax.

namespace chepiao::test::invoice_tests {
namespace {

http_response invoice_to(http_client& client,
                         std::string const& order,
                         std::string const& buyer,
                         header_list headers) {
  headers.emplace_back("Content-Type", "application/json");
  return client.request("PUT", order + "/invoice", buyer, headers);
}

struct traveller_on_business {
  explicit traveller_on_business(std::string const& passengers = kWei) {
    auto const held = client.post(
        "/api/v1/orders", order_body(departure(1), "Aton", "Cton", passengers), as(wei, "h"));
    id = text_at(held, "/order_id");
    order = "/api/v1/orders/" + id;
    auto const paid = client.post(order + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
    price = std::stoi(text_at(paid, "/total/amount"));
  }

  http_response invoice(std::string const& buyer = R"({"name":"A & B Ltd","tax_number":"91X"})") {
    return invoice_to(client, order, buyer, as(wei));
  }
  http_response seen(std::string const& as_what = "") {
    return client.get(order + "/invoice" + as_what, as(wei));
  }

  shop world{};
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();
  std::string id{};
  std::string order{};
  int price = 0;
};

TEST(invoice, is_the_same_when_it_is_asked_for_again) {
  auto t = traveller_on_business{};
  EXPECT_EQ(t.seen().status, 404);
  auto const made = t.invoice();
  ASSERT_EQ(made.status, 200) << made.body;
  EXPECT_EQ(text_at(made, "/invoices/0/number"), "2026-TEST-000001");
  EXPECT_EQ(text_at(made, "/invoices/0/total/amount"), std::to_string(t.price));
  EXPECT_EQ(std::stoi(text_at(made, "/invoices/0/tax/amount")),
            t.price - (t.price * 1000 + 545) / 1090);
  t.world.advance(std::chrono::hours{1});
  EXPECT_EQ(t.invoice().body, made.body);
  EXPECT_EQ(t.seen().body, made.body);
  auto const pdf = t.seen(".pdf").body;
  EXPECT_TRUE(pdf.starts_with("%PDF-"));
  auto const data = t.seen(".xml");
  EXPECT_EQ(data.header("content-type"), "application/xml");
  EXPECT_NE(data.body.find("A &amp; B Ltd"), std::string::npos) << data.body;
  EXPECT_NE(data.body.find("G2 Aton - Cton"), std::string::npos) << data.body;
}

TEST(invoice, is_corrected_when_a_ticket_is_given_back) {
  auto t = traveller_on_business{passenger(1) + "," + passenger(2)};
  ASSERT_EQ(t.invoice().status, 200);
  auto const body = R"({"ticket_ids":[")" + t.id + R"(-1"]})";
  ASSERT_EQ(t.client.post(t.order + "/refunds", body, as(t.wei, "r")).status, 200);
  auto const after = t.seen();
  EXPECT_EQ(text_at(after, "/invoices/1/kind"), "credit_note") << after.body;
  EXPECT_EQ(text_at(after, "/invoices/1/corrects"), "2026-TEST-000001");
  EXPECT_EQ(text_at(after, "/invoices/1/total/amount"), std::to_string(t.price / 2));
  EXPECT_EQ(t.seen().body, after.body) << "once";
  EXPECT_NE(t.seen(".xml?number=2026-TEST-000002").body.find("<CreditNote"), std::string::npos);
  EXPECT_EQ(t.seen(".xml?number=2026-TEST-000003").status, 404);
}

TEST(invoice, for_another_buyer_takes_the_first_one_back) {
  auto t = traveller_on_business{};
  ASSERT_EQ(t.invoice().status, 200);
  auto const again = t.invoice(R"({"name":"C Ltd"})");
  EXPECT_EQ(text_at(again, "/invoices/1/kind"), "credit_note");
  EXPECT_EQ(text_at(again, "/invoices/1/total/amount"), std::to_string(t.price));
  EXPECT_EQ(text_at(again, "/invoices/2/buyer"), "C Ltd");
  EXPECT_EQ(text_at(again, "/invoices/2/number"), "2026-TEST-000003");
}

TEST(invoice, is_for_what_was_paid_and_to_somebody) {
  auto t = traveller_on_business{};
  auto const held = t.client.post("/api/v1/orders", order_body(departure()), as(t.wei, "unpaid"));
  auto const unpaid = invoice_to(t.client, "/api/v1/orders/" + text_at(held, "/order_id"),
                                 R"({"name":"A"})", as(t.wei));
  EXPECT_EQ(text_at(unpaid, "/code"), "unknown_ticket");
  for (auto const& [buyer, field] : std::vector<std::pair<std::string, std::string>>{
           {"{}", "name"},
           {R"({"name":"  "})", "name"},
           {R"({"name":"A\u0007"})", "name"},
           {R"({"name":"A","tax_number":"91?X"})", "tax_number"},
           {R"({"name":"A","country":"China"})", "country"},
           {R"({"name":"A","price":1})", "price"}}) {
    EXPECT_EQ(text_at(t.invoice(buyer), "/field"), field) << buyer;
  }
}

}  // namespace
}  // namespace chepiao::test::invoice_tests
