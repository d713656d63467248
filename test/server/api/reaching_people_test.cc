#include <algorithm>
#include <string>
#include <vector>

#include "back_office/order_notes/departure_messages.h"
#include "identity/accounts/customer_search.h"
#include "identity/accounts/key_keeper.h"
#include "platform/base/await_result.h"
#include "platform/db/sql.h"
#include "test/server/api/booking_shop.h"

namespace chepiao::test::reaching_people_tests {
namespace {

class reaching_people : public booking_shop {
 protected:
  identity& accounts() { return world.backend().accounts.service; }
  void check_out_as(std::string const& email, std::string const& language = "en") {
    buyer = at(post("guest-sessions", {{"email", email}, {"language", language}}), "/token");
  }
  // The same name is the same traveller. A name that starts with "Kid" is a child's.
  value buy_for(std::vector<std::string> const& names, std::vector<object> const& legs) {
    auto people = list{};
    for (auto const& name : names) {
      people.push_back(object{
          {"name", name},
          {"document_type", "passport"},
          {"document_number", fmt::format("E{:08}", std::hash<std::string>{}(name) % 100'000'000)},
          {"type", name.starts_with("Kid") ? "child" : "adult"}});
    }
    return pay(post("orders", {{"legs", list_of(legs)}, {"passengers", people}}));
  }
  http_response staff_get(std::string const& path) {
    return send("GET", "admin/" + path, {}, staff);
  }
  std::string found(std::string const& text) {
    return each_of(staff_post("order-searches", {{"q", text}}), "/orders", "/order_id");
  }
  http_response rename(value const& order, std::string const& name) {
    return send("PUT", "admin/" + order_path(order) + "/passenger-name",
                {{"ticket_id", at(order, "/tickets/0/ticket_id")}, {"name", name}}, staff);
  }
  std::string names_on(value const& order) {
    return each_of(get(order_path(order)), "/tickets", "/passenger/name");
  }
  std::string timeline(value const& order, std::string_view field = "/kind") {
    return each_of(accepted(staff_get(order_path(order) + "/timeline")), "/entries", field);
  }
  std::string g1() const { return "departures/" + at(ride("G1"), "/departure_id"); }
};

TEST_F(reaching_people, finds_orders_and_customers_by_surname) {
  auto const order = buy_for({"Greta Quillfeather"}, {ride("G1")});
  buy_for({"Greta Stone"}, {ride("G1")});
  EXPECT_EQ(found("Quillfeather"), at(order, "/order_id"));
  EXPECT_EQ(found("Greta Quillfeather"), at(order, "/order_id"));
  EXPECT_EQ(each_of(staff_post("customer-searches", {{"q", "quillfeather"}}), "/customers",
                    "/matched_name"),
            "Greta Quillfeather");
}

TEST_F(reaching_people, pages_through_a_rare_and_a_very_common_surname) {
  auto newest_first = std::string{};
  // The oldest traveller has the newest order.
  for (auto const* const name : {"王伟", "王芳", "王小明", "王静", "王伟"}) {
    newest_first.insert(0, at(buy_for({name}, {ride("G1")}), "/order_id") + ' ');
    buy_for({"李娜"}, {ride("G2")});
  }
  auto const all_pages = [&] {
    auto out = std::string{};
    for (auto body = object{{"q", "王"}, {"limit", 2}};;) {
      auto const page = staff_post("order-searches", body);
      out += each_of(page, "/orders", "/order_id") + ' ';
      if (!page.at("truncated").as_bool()) return out;
      body["cursor"] = page.at("next_cursor");
    }
  };
  EXPECT_EQ(all_pages(), newest_first);

  auto const namesakes = std::vector<traveller>(60, {"王磊", document_type::none, "", {}});
  for (auto n = std::size_t{0}; n < people_matches::kNamedMax; n += namesakes.size()) {
    ASSERT_TRUE(await_result<std::vector<known_traveller>>(
        [&](auto done) { accounts().remember(account_id{n + 1}, namesakes, std::move(done)); }));
    accounts().search().index_new_names();
  }
  ASSERT_TRUE(accounts().search().find_people("王", 1).is_common());
  EXPECT_EQ(all_pages(), newest_first);
  EXPECT_EQ(text_at(send("POST", "admin/order-searches", {{"q", "王"}, {"cursor", "x"}}, staff),
                    "/field"),
            "cursor");
}

TEST_F(reaching_people, lists_a_guest_under_the_first_adult) {
  for (auto const day : {1, 2, 3, 4}) {
    check_out_as("kim@example.org");
    buy_for({"Kid One", "Parent", "Aunt", "Kid Two", "Uncle"}, {ride("G1", day)});
  }
  EXPECT_EQ(each_of(accepted(staff_get("customers?kind=guest")), "/customers", "/name"),
            "Parent Parent Parent Parent");
}

TEST_F(reaching_people, corrects_a_name_in_one_booking_only) {
  auto const order = buy_for({"Jon Smyth", "Ada Lane"}, {ride("G1"), ride("G31", 3)});
  auto const other = buy_for({"Jon Smyth"}, {ride("G1", 2)});
  EXPECT_EQ(text_at(rename(order, " "), "/field"), "name");
  EXPECT_EQ(rename(order, "John Smit").status, 204);
  EXPECT_EQ(rename(order, "John Smith").status, 204);
  EXPECT_EQ(rename(order, "John Smith").status, 204);
  EXPECT_EQ(timeline(order), "held paid name_corrected name_corrected");
  EXPECT_EQ(names_on(order), "John Smith Ada Lane John Smith Ada Lane");
  EXPECT_EQ(found("smith"), at(order, "/order_id"));
  EXPECT_EQ(found("smit"), "");
  EXPECT_TRUE(staff_get(g1() + "/manifest?format=csv&names=true").body.contains("John Smith"));
  EXPECT_TRUE(staff_get(order_path(order) + "/passengers").body.contains("John Smith"));

  accounts().keys().exchange();
  world.restart();
  auto const changed = change(order, change_of(tickets_of(order, "G1"), {ride("G2")}));
  EXPECT_EQ(names_on(changed), "John Smith Ada Lane");
  EXPECT_EQ(found("smith"), at(changed, "/order_id") + ' ' + at(order, "/order_id"));
  EXPECT_EQ(names_on(other), "Jon Smyth");
  EXPECT_EQ(names_on(buy_for({"Jon Smyth"}, {ride("G1", 4)})), "Jon Smyth");
}

TEST_F(reaching_people, erases_a_corrected_name_with_its_guest) {
  check_out_as("kim@example.org");
  auto const order = buy_for({"Kim Mayer"}, {ride("G1")});
  rename(order, "Kim Meier");
  auto const guests = accepted(staff_get("customers?kind=guest"));
  EXPECT_EQ(at(guests, "/customers/0/name"), "Kim Meier");
  EXPECT_EQ(found("meier"), at(order, "/order_id"));
  staff_post(order_path(order) + "/refunds", {{"reason", "other"}});
  EXPECT_EQ(
      world.connect()
          .request("DELETE", "/api/v1/admin/customers/" + at(guests, "/customers/0/account_id"), "",
                   as(staff))
          .status,
      204);
  EXPECT_EQ(found("meier"), "");
  EXPECT_EQ(text_at(staff_get(order_path(order)), "/tickets/0/passenger/name"), "");
  EXPECT_EQ(text_at(rename(order, "Kim"), "/code"), "name_not_correctable");
}

TEST_F(reaching_people, corrects_the_email_of_guests_only) {
  auto const clerk = world.hire("clerk", {.username = {}, .role = "clerk"});
  auto const correct = [&](value const& order, char const* email) {
    return send("PUT", "admin/" + order_path(order) + "/email", {{"email", email}}, clerk);
  };
  EXPECT_EQ(text_at(correct(buy({ride("G1")}), "clerk@example.org"), "/code"),
            "email_not_correctable");
  check_out_as("kin@example.org");
  auto const order = buy({ride("G1")});
  EXPECT_EQ(text_at(correct(order, "kim"), "/field"), "email");
  EXPECT_EQ(text_at(correct(order, "kim@example.org"), "/tickets_sent"), "true");
  EXPECT_EQ(found("kim@example.org"), at(order, "/order_id"));
  EXPECT_EQ(found("kin@example.org"), "");
  EXPECT_EQ(timeline(order), "held paid email_corrected");
  accepted(staff_get("orders/" + at(order, "/reference") + "/timeline?scope=booking"));
  EXPECT_EQ(at(get(booking_path(order)), "/guest_email"), "kim@example.org");
  EXPECT_EQ(at(accepted(staff_get(booking_path(order))), "/guest_email"), "absent");
}

TEST_F(reaching_people, lets_no_clerk_redirect_the_link_to_a_voucher) {
  auto const clerk = world.hire("clerk", {.username = {}, .role = "clerk"});
  check_out_as("kim@example.org");
  auto const credited = buy({ride("G1")});
  post(order_path(credited) + "/refunds", {{"as_credit", true}});
  auto const code = at(get(order_path(credited) + "/voucher"), "/code");
  EXPECT_EQ(text_at(send("PUT", "admin/" + order_path(credited) + "/email",
                         {{"email", "other@example.org"}}, staff),
                    "/code"),
            "email_guards_voucher")
      << "nor anybody else, while it has a balance";
  check_out_as("li@example.org");
  auto const redeemed = post("orders", purchase({ride("G1")}));
  post(order_path(redeemed) + "/vouchers", {{"code", code}});
  for (auto const& order : {order_path(credited), order_path(redeemed)}) {
    auto const body = object{{"email", "other@example.org"}};
    EXPECT_EQ(text_at(send("PUT", "admin/" + order + "/email", body, clerk), "/code"),
              "email_guards_voucher");
    accepted(send("PUT", "admin/" + order + "/email", body, staff));
  }
}

TEST_F(reaching_people, lets_nobody_redirect_the_link_to_the_replacement_of_a_void_voucher) {
  auto const lost =
      object{{"code", staff_post("vouchers", {{"amount", 1'000}, {"reason", "Late"}}).at("code")}};
  check_out_as("kim@example.org");
  auto const order = order_path(post("orders", purchase({ride("G1")})));
  post(order + "/vouchers", lost);
  staff_post("voucher-voids", lost);
  post(order + "/refunds", {});
  EXPECT_EQ(text_at(send("PUT", "admin/" + order + "/email", {{"email", "x@example.org"}}, staff),
                    "/code"),
            "email_guards_voucher");
}

TEST_F(reaching_people, sends_no_credit_to_an_address_that_staff_have_put_in) {
  check_out_as("kim@example.org");
  auto const bought = buy({ride("G1")});
  auto const path = "admin/" + order_path(bought);
  auto const refunds = {path + "/refunds", "admin/counter/" + order_path(bought) + "/refunds"};
  accepted(send("PUT", path + "/email", {{"email", "other@example.org"}}, staff));
  for (auto const& each : refunds) {
    auto body = object{{"as_credit", true}};
    if (each.starts_with(path)) body["reason"] = "other";
    EXPECT_EQ(text_at(send("POST", each, body, staff), "/code"), "credit_not_available") << each;
  }
  EXPECT_EQ(text_at(send("GET", "admin/" + booking_path(bought), {}, staff), "/money/no_credit"),
            "true");
}

TEST_F(reaching_people, limits_the_messages_of_a_day_to_a_departure) {
  check_out_as("kim@example.org");
  buy({ride("G1")});
  for (auto i = 0; i < departure_messages::kPerDayMax; ++i) {
    staff_post(g1() + "/messages", {{"text", "Bay 4"}});
  }
  EXPECT_EQ(
      text_at(send("POST", "admin/" + g1() + "/messages", {{"text", "Bay 5"}}, staff), "/code"),
      "too_many_messages");
}

TEST_F(reaching_people, refuses_an_export_of_too_many_orders) {
  buy({ride("G1")});
  ASSERT_EQ(staff_get("order-export?format=csv").status, 200);
  world.restart([&] {
    sql::connection{world.folder() / "reporting.db"}.execute(R"sql(
WITH RECURSIVE copies(n) AS (SELECT 2 UNION ALL SELECT n + 1 FROM copies WHERE n <= 100000)
INSERT INTO order_index
  SELECT n, high, low, created_at, account, channel, status, total, checked_in, details
  FROM copies, order_index WHERE order_no = 1)sql");
  });
  EXPECT_EQ(text_at(staff_get("order-export?format=csv"), "/code"), "export_too_large");
}

TEST_F(reaching_people, writes_once_to_each_booking_that_travels) {
  buy({ride("G1")});  // by an account whose address is not verified
  check_out_as("kim@example.org");
  auto const family = buy({ride("G1")}, 3);
  auto const refunded = buy({ride("G1")});
  staff_post(order_path(refunded) + "/refunds", {{"reason", "other"}});
  post("orders", purchase({ride("G1")}));
  check_out_as("li@example.org", "zh");
  buy({ride("G1")});

  auto const preview = staff_post(g1() + "/message-previews", {{"text", "Bay 4\n\n{from} <b>"}});
  expect_schema(preview, "DepartureMessagePreview");
  EXPECT_EQ(at(preview, "/bookings") + ' ' + at(preview, "/passengers"), "3 5");
  EXPECT_EQ(each_of(preview, "/emails", "/language"), "zh en");
  EXPECT_EQ(at(preview, "/emails/1/paragraphs/3"), "{from} <b>");
  EXPECT_EQ(at(preview, "/unreachable"), "[]");
  EXPECT_FALSE(boost::json::serialize(preview).contains("token"));

  auto const write = [&](std::string const& body) {
    return world.connect().post("/api/v1/admin/" + g1() + "/messages", body, as(staff, "once"));
  };
  EXPECT_EQ(text_at(write(R"({"text":" "})"), "/field"), "text");
  EXPECT_EQ(text_at(write(R"({"text":"Bay 4"})"), "/bookings"), "3");
  auto const later = buy({ride("G1")});
  world.restart();
  EXPECT_EQ(text_at(write(R"({"text":"Bay 4"})"), "/bookings"), "3");
  EXPECT_EQ(text_at(write(R"({"text":"Bay 5"})"), "/code"), "idempotency_key_reused");
  EXPECT_EQ(timeline(family, "/text"), "absent absent Bay 4");
  EXPECT_EQ(timeline(later), "held paid");

  cancel("G1");
  EXPECT_EQ(at(staff_post(g1() + "/messages", {{"text", "Sorry"}}), "/bookings"), "4");
  EXPECT_FALSE(timeline(refunded).contains("message_sent"));
}

TEST_F(reaching_people, exports_the_filtered_orders_and_tickets_as_text) {
  auto const order = buy_for({"=1+1", "Ada Lane"}, {ride("G1")});
  post("orders", purchase({ride("G2")}));
  auto const path = std::string{"order-export?format=csv&lang=en&status=TICKETED"};
  auto const orders = staff_get(path).body;
  EXPECT_EQ(std::ranges::count(orders, '\n'), 2);
  EXPECT_TRUE(orders.contains("'=1+1; Ada Lane") && orders.contains(" 08:00:00,2,20.00,0.00") &&
              orders.contains('@'))
      << orders;
  EXPECT_TRUE(staff_get("order-export?format=xlsx").body.starts_with("PK"));
  auto const log = staff_get("logbook").body;
  EXPECT_TRUE(log.contains("order-export") && log.contains("TICKETED") && !log.contains("Lane"))
      << log;

  staff = world.hire("accountant", {.username = {}, .role = "finance"});
  auto const tickets = staff_get(path + "&rows=tickets").body;
  EXPECT_EQ(std::ranges::count(tickets, '\n'), 3);
  EXPECT_TRUE(tickets.contains(at(order, "/tickets/1/ticket_id") + ",A** L***,adult,G1"))
      << tickets;
  EXPECT_FALSE(tickets.contains('@'));
}

}  // namespace
}  // namespace chepiao::test::reaching_people_tests
