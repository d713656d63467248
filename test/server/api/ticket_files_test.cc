#include <string>

#include <gtest/gtest.h>

#include "platform/text/base64url.h"
#include "test/server/api/shop.h"

// Tickets to keep: what an independent reader finds on them is looked at by ./dev drill tickets.

namespace chepiao::test::ticket_files_tests {
namespace {

TEST(ticket_files, are_for_tickets_that_can_be_used) {
  auto world = shop{};
  auto const wei = world.sign_up("wei");
  auto client = world.connect();
  auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
  auto const order = "/api/v1/orders/" + text_at(held, "/order_id");
  auto const files = {"/tickets.pdf", "/journey.ics", "/tickets/1/aztec.svg", "/tickets/1/qr.svg"};
  for (auto const* file : files) {
    auto const early = client.get(order + file, as(wei));
    EXPECT_EQ(early.status, 404) << file;
    EXPECT_EQ(text_at(early, "/code"), "unknown_ticket") << file;
  }
  client.post(order + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
  auto const pdf = client.get(order + "/tickets.pdf?lang=en", as(wei));
  ASSERT_EQ(pdf.status, 200) << pdf.body;
  EXPECT_EQ(pdf.header("content-type"), "application/pdf");
  EXPECT_EQ(pdf.header("cache-control"), "no-store");
  EXPECT_TRUE(pdf.body.starts_with("%PDF-"));
  auto const calendar = client.get(order + "/journey.ics", as(wei));
  EXPECT_EQ(calendar.header("content-type"), "text/calendar; charset=utf-8");
  EXPECT_NE(calendar.body.find("SUMMARY:G1 Aton - Cton"), std::string::npos) << calendar.body;
  EXPECT_TRUE(client.get(order + "/tickets/1/aztec.svg", as(wei)).body.starts_with("<svg"));
  EXPECT_EQ(text_at(client.get(order + "/tickets.pdf?lang=it", as(wei)), "/field"), "lang");
  auto const abroad = client.get(order + "/tickets/1/aztec.svg?format=U2", as(wei));
  EXPECT_GT(abroad.body.size(), client.get(order + "/tickets/1/aztec.svg", as(wei)).body.size());
  EXPECT_EQ(client.get(order + "/tickets.pdf?format=U2", as(wei)).status, 200);
  EXPECT_EQ(text_at(client.get(order + "/tickets/1/aztec.svg?format=U9", as(wei)), "/field"),
            "format");
  client.post(order + "/refunds", "{}", as(wei, "r"));
  for (auto const* file : files) {
    EXPECT_EQ(client.get(order + file, as(wei)).status, 404) << file;
  }
}

TEST(ticket_keys, are_the_same_after_a_restart) {
  auto world = shop{};
  auto const before = world.connect().get("/api/v1/ticket-keys");
  ASSERT_EQ(before.status, 200);
  auto const key = from_base64url(text_at(before, "/keys/0/public_key"));
  ASSERT_TRUE(key.has_value());
  EXPECT_EQ(key->size(), 32U);
  world.restart();
  EXPECT_EQ(world.connect().get("/api/v1/ticket-keys").body, before.body);
}

}  // namespace
}  // namespace chepiao::test::ticket_files_tests
