#include <string>

#include <gtest/gtest.h>

#include "platform/text/base64url.h"
#include "retail/documents/rail_seal.h"
#include "retail/documents/ticket_seal.h"
#include "test/server/api/shop.h"

// Somebody stands at a gate with a ticket for G1, tomorrow at 08:00.

namespace chepiao::test::gate_tests {
namespace {

struct station {
  shop world{};
  // Less than 24 hours before the train.
  int hours_later = (world.advance(std::chrono::hours{2}), 2);
  std::string gate = world.hire("gate");
  std::string wei = world.sign_up("wei");
  http_client client = world.connect();
  std::string order = buy();

  std::string buy() {
    auto const held = client.post("/api/v1/orders", order_body(departure()), as(wei, "h"));
    auto id = text_at(held, "/order_id");
    client.post("/api/v1/orders/" + id + "/payments", R"({"method":"sandbox"})", as(wei, "p"));
    return id;
  }
  std::string barcode(std::uint8_t index = 0) { return world.seal().seal(claims(index)); }
  std::string rail_barcode() {
    auto const ticket = rail_ticket{.issued_at = world.time.now(), .currency = "CNY"};
    return to_base64url(world.rail().seal(ticket, claims(0)));
  }
  ticket_claims claims(std::uint8_t index) const {
    return {.ticket = {.order = *parse_order_id(order), .index = index},
            .departure = *parse_departure_id(departure()),
            .service = "G1",
            .from = "Aton",
            .to = "Cton",
            .place_class = "second",
            .coach = "01",
            .label = "01A"};
  }
  http_response enter(std::string const& code, std::string const& key, std::string more = "") {
    return client.post("/api/v1/checkins", R"({"barcode":")" + code + "\"" + more + "}",
                       as(gate, key));
  }
};

TEST(gate, lets_one_passenger_through_with_a_ticket) {
  auto s = station{};
  auto const first = s.enter(s.barcode(), "one");
  ASSERT_EQ(first.status, 200) << first.body;
  EXPECT_EQ(text_at(first, "/ticket_id"), s.order + "-1");
  EXPECT_EQ(text_at(first, "/service"), "G1");
  EXPECT_EQ(text_at(first, "/departs_at"), "2026-11-23T08:00:00+08:00");
  EXPECT_EQ(text_at(first, "/coach"), "01");
  EXPECT_EQ(text_at(first, "/from/name"), "Aton");
  EXPECT_EQ(s.enter(s.barcode(), "one").body, first.body) << "told again, not taken for another";
  auto const copy = s.enter(s.barcode(), "two");
  EXPECT_EQ(copy.status, 409);
  EXPECT_EQ(text_at(copy, "/code"), "already_checked_in");
  auto const seen = s.client.get("/api/v1/orders/" + s.order, as(s.wei));
  EXPECT_EQ(text_at(seen, "/tickets/0/checked_in"), "true") << seen.body;
  auto const refund =
      s.client.post("/api/v1/orders/" + s.order + "/refunds", "{}", as(s.wei, "refund"));
  EXPECT_EQ(text_at(refund, "/code"), "already_checked_in");
}

TEST(gate, of_another_train_stays_closed) {
  auto s = station{};
  auto const other = R"(,"departure_id":")" + departure(1) + "\"";
  auto const answer = s.enter(s.barcode(), "other", other);
  EXPECT_EQ(text_at(answer, "/code"), "other_departure");
  EXPECT_EQ(text_at(answer, "/field"), "departure_id");
  auto const own = R"(,"departure_id":")" + departure() + "\"";
  EXPECT_EQ(s.enter(s.barcode(), "own", own).status, 200);
}

TEST(gate, takes_the_barcode_of_european_railways_for_the_same_ticket) {
  auto s = station{};
  auto forged = s.rail_barcode();
  forged[40] = forged[40] == 'A' ? 'B' : 'A';
  EXPECT_EQ(text_at(s.enter(forged, "forged"), "/code"), "ticket_invalid");
  auto const first = s.enter(s.rail_barcode(), "one");
  ASSERT_EQ(first.status, 200) << first.body;
  EXPECT_EQ(text_at(first, "/ticket_id"), s.order + "-1");
  EXPECT_EQ(text_at(s.enter(s.barcode(), "two"), "/code"), "already_checked_in");
}

TEST(gate, takes_nothing_that_is_no_ticket_of_ours) {
  auto s = station{};
  auto forged = s.barcode();
  forged[20] = forged[20] == 'A' ? 'B' : 'A';
  for (auto const& code : {forged, std::string{"CP1"}, std::string{"https://example.org"}}) {
    auto const answer = s.enter(code, "k" + code.substr(0, 5));
    EXPECT_EQ(answer.status, 422) << answer.body;
    EXPECT_EQ(text_at(answer, "/code"), "ticket_invalid");
  }
  EXPECT_EQ(text_at(s.enter(s.barcode(7), "seven"), "/code"), "unknown_ticket");
  EXPECT_EQ(text_at(s.enter(s.barcode(), "t", R"(,"seen_at":"soon")"), "/field"), "seen_at");
}

TEST(gate, without_a_network_knows_the_list_and_tells_later) {
  auto s = station{};
  auto const path = "/api/v1/admin/departures/" + departure() + "/boarding";
  auto const before = s.client.get(path, as(s.gate));
  ASSERT_EQ(before.status, 200) << before.body;
  EXPECT_EQ(text_at(before, "/tickets/0/ticket_id"), s.order + "-1");
  EXPECT_EQ(text_at(before, "/tickets/0/checked_in"), "false");
  s.world.advance(std::chrono::minutes{30});
  auto const told = s.enter(s.barcode(), "late", R"(,"seen_at":"2026-11-22T08:40:00+08:00")");
  EXPECT_EQ(told.status, 200) << told.body;
  EXPECT_EQ(text_at(s.client.get(path, as(s.gate)), "/tickets/0/checked_in"), "true");
}

// The train leaves tomorrow at 08:00; the gate saw the passenger and found its network again only
// eight hours after the last moment at which anybody may board.
TEST(gate, may_report_what_it_saw_until_long_after_the_run) {
  auto s = station{};
  s.world.advance(std::chrono::hours{36});
  s.gate = s.world.sign_in("gate");
  EXPECT_EQ(text_at(s.enter(s.barcode(), "now"), "/code"), "check_in_closed");
  auto const told = s.enter(s.barcode(), "late", R"(,"seen_at":"2026-11-23T07:50:00+08:00")");
  EXPECT_EQ(told.status, 200) << told.body;
}

}  // namespace
}  // namespace chepiao::test::gate_tests
