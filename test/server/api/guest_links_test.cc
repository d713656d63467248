#include <boost/algorithm/string/replace.hpp>

#include "identity/accounts/guest_checkouts.h"
#include "server/contract/operation.h"
#include "test/server/api/booking_shop.h"

namespace chepiao::test::guest_links_tests {
namespace {

class guest_links : public booking_shop {
 protected:
  using booking_shop::booking_shop;

  void check_out_as(std::string const& email) {
    buyer = at(post("guest-sessions", {{"email", email}}), "/token");
  }
  // The token of an emailed link that expires in a day.
  std::string link_to(value const& order, std::string const& email) {
    auto const& guests = world.backend().accounts.service.checkouts();
    auto const link = guests.link_for({.account = guests.with_address(email, 1).at(0),
                                       .order = parse_order_id(at(order, "/order_id")),
                                       .expires_at = world.time.now() + std::chrono::days{1}},
                                      email);
    return link.substr(link.find('=') + 1);
  }
  int correct_to(std::string const& email) {
    return send("PUT", "guest-email", {{"email", email}}, buyer).status;
  }
};

TEST_F(guest_links, open_their_whole_booking_and_no_other_on_every_route) {
  check_out_as("kim@example.org");
  auto const first = buy({ride("G1"), ride("G31", 3)});
  auto const second = change(first, change_of(tickets_of(first, "G1"), {ride("G2")}));
  auto const other = buy({ride("G1", 2)});
  buyer = link_to(second, "kim@example.org");
  auto const opened = post("guest-orders", {{"token", buyer}});
  EXPECT_EQ(each_of(opened, "/orders", "/order_id"),
            at(second, "/order_id") + ' ' + at(first, "/order_id"));
  EXPECT_EQ(at(opened, "/email"), "absent");
  EXPECT_EQ(at(get(order_path(first)), "/tickets/1/status"), "TICKETED");

  auto routes = 0;
  for (auto const& operation : api::contract::operations()) {
    if (!operation.pattern.starts_with("/api/v1/bookings/")) continue;
    ++routes;
    auto const ask = [&](value const& order, std::string_view name) {
      auto path = std::string{operation.pattern.substr(std::string_view{"/api/v1/"}.size())};
      boost::replace_first(path, "{reference}", at(order, name));
      return send(std::string{operation.method},
                  boost::replace_first_copy(path, "{journey_id}", "x"), {}, buyer);
    };
    for (auto const* const name : {"/reference", "/order_id"}) {
      EXPECT_EQ(text_at(ask(other, name), "/code"), "unknown_order") << operation.id;
      auto const own = ask(first, name);
      EXPECT_TRUE(own.status != 401 && own.status != 403 && !own.body.contains("unknown_order"))
          << operation.id << own.body;
    }
  }
  EXPECT_GE(routes, 11);
  auto const path = booking_path(first);
  EXPECT_EQ(refusal_of("POST", path + "/refunds", {{"ticket_ids", tickets_of(other)}}),
            "unknown_ticket");
  EXPECT_EQ(refusal_of("POST", path + "/changes", change_of(tickets_of(other), {ride("G2", 2)})),
            "unknown_ticket");
  EXPECT_EQ(
      refusal_of("GET", path + "/journeys/" + at(other, "/tickets/0/ticket_id") + "/alternatives"),
      "unknown_ticket");
  EXPECT_EQ(refusal_of("GET", "bookings"), "account_required");
  EXPECT_EQ(refusal_of("GET", "admin/" + path), "account_required");
}

TEST_F(guest_links, last_thirty_days_beyond_the_train_that_they_were_changed_to) {
  check_out_as("kim@example.org");
  auto const order = buy({ride("G1")});
  buyer = link_to(order, "kim@example.org");
  change(order, change_of(tickets_of(order), {ride("G1", 10)}));
  world.advance(std::chrono::days{40});
  EXPECT_EQ(get(booking_path(order)).at("booking_id"), order.at("order_id"));
  EXPECT_EQ(at(post("guest-orders", {{"token", buyer}}), "/expires_at"),
            "2027-01-01T00:30:00+00:00");
  world.advance(std::chrono::hours{3});
  EXPECT_EQ(refusal_of("GET", booking_path(order)), "unauthenticated");
  EXPECT_EQ(refusal_of("GET", order_path(order)), "unauthenticated");
  EXPECT_EQ(refusal_of("POST", "guest-orders", {{"token", buyer}}), "guest_link_expired");
}

TEST_F(guest_links, end_when_the_buyer_corrects_their_address) {
  EXPECT_EQ(correct_to("account@example.org"), 403);
  check_out_as("kin@example.org");
  auto const order = buy({ride("G1")});
  auto const astray = link_to(order, "kin@example.org");
  EXPECT_EQ(text_at(send("PUT", "guest-email", {{"email", "x@example.org"}}, astray), "/code"),
            "checkout_token_required");
  EXPECT_EQ(correct_to("kim"), 422);
  EXPECT_EQ(correct_to("kim@example.org"), 204);
  world.restart();
  EXPECT_EQ(at(post("guest-orders", {{"token", buyer}}), "/email"), "kim@example.org");
  EXPECT_EQ(send("GET", booking_path(order), {}, astray).status, 401);
  EXPECT_EQ(refusal_of("POST", "guest-orders", {{"token", astray}}), "guest_link_invalid");
  EXPECT_EQ(send("GET", booking_path(order), {}, link_to(order, "kim@example.org")).status, 200);
  for (auto const status : {204, 204, 204, 429}) {
    EXPECT_EQ(correct_to("kim@example.com"), status);
  }
}

class counter_links : public guest_links {
 protected:
  counter_links() : guest_links{sale_limits::guest_rule::off} {}
};

TEST_F(counter_links, change_and_refund_without_guest_checkout) {
  auto const order = sell_for_cash({ride("G1")});
  buyer = link_to(order, "walk-in@example.org");
  auto const changed =
      change(order, get(alternatives_path(order)).at_pointer("/alternatives/0/change").as_object());
  EXPECT_EQ(
      at(post(booking_path(order) + "/refunds", {{"ticket_ids", tickets_of(changed)}}), "/status"),
      "REFUNDED");
  EXPECT_EQ(refusal_of("POST", "orders", purchase({ride("G2")})), "guest_checkout_off");
}

}  // namespace
}  // namespace chepiao::test::guest_links_tests
