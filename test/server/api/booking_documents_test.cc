#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "test/agency/reports/readers.h"
#include "test/server/api/shop.h"

// The tickets, calendar file and invoices of a booking, as it is changed and refunded.

namespace chepiao::test::booking_documents_tests {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::Pair;

// G1, G2 and G3 run from Aton by Bton to Cton, two hours apart. Refunds and changes cost a tenth.
small_world world_with_fees() {
  auto world = small_world{};
  for (auto n = 1; n <= 3; ++n) {
    world.add({.number = fmt::format("G{}", n),
               .stops = {"Aton", "Bton", "Cton"},
               .classes = {{.code = "second", .seats = 9}},
               .departs_s = (6 + 2 * n) * 3600});
  }
  auto rules = std::string{kFreeRules};
  for (auto at = rules.find("= 0 }"); at != std::string::npos; at = rules.find("= 0 }")) {
    rules.insert(at + 2, "1");
  }
  world.after_sale = rulebook::parse(rules, "rules.toml");
  world.finish();
  return world;
}

sale_limits without_documents() {
  auto limits = shop::generous();
  limits.identity_documents = sale_limits::identity_rule::optional;
  return limits;
}

std::string leg(std::uint32_t train, std::string_view from = "Aton", std::string_view to = "Cton") {
  return fmt::format(R"({{"departure_id":"{}","from":"{}","to":"{}","class":"second"}})",
                     departure(train - 1), from, to);
}

struct calendar_content {
  std::map<std::string, std::string> events;  // by ticket id: "CONFIRMED G1 Aton - Cton"
  int sequence = 0;
};

class booking_documents : public testing::Test {
 protected:
  http_response post(std::string const& path, std::string const& body, std::string const& token) {
    auto done = client.post("/api/v1/" + path, body, as(token, std::to_string(++requests)));
    EXPECT_LT(done.status, 300) << path << ' ' << done.body;
    return done;
  }
  http_response get(std::string const& file) {
    return client.get("/api/v1/bookings/" + reference + file, as(buyer));
  }
  std::string pay(http_response const& order) {
    auto id = text_at(order, "/order_id");
    if (text_at(order, "/status") == "RESERVED") {
      post("orders/" + id + "/payments", R"({"method":"sandbox"})", buyer);
    }
    return id;
  }
  std::string book(std::string const& legs,
                   std::string const& people = passenger(1),
                   std::string_view more = "") {
    auto const held = post(
        "orders", fmt::format(R"({{"legs":[{}],"passengers":[{}]{}}})", legs, people, more), buyer);
    reference = text_at(held, "/reference");
    return pay(held);
  }
  http_response hold_change(std::vector<std::string> const& tickets, std::string const& legs) {
    auto const ids = boost::json::serialize(boost::json::array(tickets.begin(), tickets.end()));
    return post("bookings/" + reference + "/changes",
                fmt::format(R"({{"ticket_ids":{},"legs":[{}]}})", ids, legs), buyer);
  }
  std::string change(std::vector<std::string> const& tickets, std::string const& legs) {
    return pay(hold_change(tickets, legs));
  }
  void refund(std::string const& ticket) {
    post("bookings/" + reference + "/refunds", R"({"ticket_ids":[")" + ticket + "\"]}", buyer);
  }
  void dispatch(std::uint32_t train, std::string const& action, std::string const& body = "{}") {
    post("admin/departures/" + departure(train - 1) + '/' + action, body, staff);
  }

  static calendar_content content_of(http_response const& file) {
    auto out = calendar_content{};
    auto fields = std::map<std::string, std::string>{};
    auto lines = std::istringstream{file.body};
    for (auto line = std::string{}; std::getline(lines >> std::ws, line, '\r');) {
      fields[line.substr(0, line.find(':'))] = line.substr(line.find(':') + 1);
      if (line == "END:VEVENT") {
        out.events[fields["UID"].substr(0, fields["UID"].find("@chepiao"))] +=
            fields["STATUS"] + ' ' + fields["SUMMARY"];
        out.sequence = std::stoi(fields["SEQUENCE"]);
      }
    }
    return out;
  }
  // Also checks that calendars take the file for newer than the last.
  std::map<std::string, std::string> updated_events() {
    auto const file = content_of(get("/calendar.ics?lang=en"));
    EXPECT_GT(file.sequence, std::exchange(sequence, file.sequence));
    return file.events;
  }
  std::map<std::string, std::string> events_of_order(std::string const& id) {
    return content_of(client.get("/api/v1/orders/" + id + "/journey.ics?lang=en", as(buyer)))
        .events;
  }

  std::string first_page(http_response const& pdf) {
    EXPECT_EQ(pdf.status, 200) << pdf.body;
    auto const file = folder.path() / "file.pdf";
    std::ofstream{file, std::ios::binary} << pdf.body;
    return sheets::test::pdf_pages(file).at(0);
  }

  http_response request_invoices() {
    auto headers = as(buyer);
    headers.emplace_back("Content-Type", "application/json");
    return client.request("PUT", "/api/v1/bookings/" + reference + "/invoices",
                          R"({"name":"A Ltd"})", headers);
  }
  void expect_invoices_to_add_up(std::string_view after) {
    auto const list = parsed(get("/invoices"));
    auto invoiced = std::int64_t{0};
    for (auto const& each : list.at("invoices").as_array()) {
      invoiced +=
          each.at("total").at("amount").as_int64() * (each.at("kind") == "invoice" ? 1 : -1);
    }
    auto const booking = get("");
    EXPECT_EQ(invoiced, std::stoi(text_at(booking, "/money/paid/amount")) -
                            std::stoi(text_at(booking, "/money/refunded/amount")))
        << "after " << after;
  }

  temporary_folder folder;
  shop world{without_documents(), world_with_fees()};
  std::string buyer = world.sign_up("wei");
  std::string staff = world.hire("dora");
  http_client client = world.connect();
  std::string reference;
  int requests = 0;
  int sequence = -1;
};

TEST_F(booking_documents, tickets_name_each_passenger_type_with_coach_and_seat) {
  auto const settings = client.get("/api/v1/settings");
  EXPECT_EQ(text_at(settings, "/child_age_limit"), "14");
  EXPECT_EQ(text_at(settings, "/lap_age_limit"), "6");
  auto const id = book(leg(1), R"({"name":"Ada"}, {"name":"Kit","type":"child"},
                                  {"name":"Mo","type":"child","on_lap":true})");
  auto const in_english =
      AllOf(HasSubstr("Adult"), HasSubstr("Child"), HasSubstr("Infant CNY 0.00"),
            HasSubstr("Coach 01, seat 0"), HasSubstr("On an adult's lap"));
  EXPECT_THAT(first_page(get("/tickets.pdf?lang=en")), in_english);
  EXPECT_THAT(
      first_page(client.get("/api/v1/admin/counter/orders/" + id + "/tickets.pdf?lang=en&paper=a4",
                            as(staff))),
      in_english);
  EXPECT_THAT(first_page(get("/tickets.pdf")),
              AllOf(HasSubstr("儿童"), HasSubstr("婴幼儿"), HasSubstr("01车")));
}

TEST_F(booking_documents, tickets_are_the_valid_ones_in_order_of_travel_under_one_reference) {
  auto const first = book(leg(1, "Aton", "Bton") + ',' + leg(3, "Bton", "Cton"));
  auto const second = change({first + "-1"}, leg(2, "Aton", "Bton"));
  auto const page = first_page(get("/tickets.pdf?lang=en"));
  EXPECT_THAT(page,
              AllOf(HasSubstr(reference), HasSubstr(first + "-2"), Not(HasSubstr(first + "-1"))));
  EXPECT_LT(page.find(second + "-1"), page.find(first + "-2"));
  EXPECT_THAT(first_page(client.get("/api/v1/orders/" + second + "/tickets.pdf", as(buyer))),
              HasSubstr(reference));
}

TEST_F(booking_documents, an_event_outlasts_a_passenger_and_a_delay_and_is_cancelled_at_last) {
  auto const id = book(leg(1), passenger(1) + ',' + passenger(2));
  auto const unchanged = ElementsAre(Pair(id + "-1", "CONFIRMED G1 Aton - Cton"));
  EXPECT_THAT(updated_events(), unchanged);
  refund(id + "-1");
  EXPECT_THAT(updated_events(), unchanged);
  EXPECT_THAT(events_of_order(id), unchanged);
  world.advance(seconds{1});
  dispatch(1, "delay", R"({"minutes":20})");
  EXPECT_THAT(updated_events(), unchanged);
  EXPECT_THAT(get("/calendar.ics").body, HasSubstr("DTSTART:20261123T002000Z"));
  refund(id + "-2");
  EXPECT_THAT(updated_events(),
              ElementsAre(Pair(id + "-1", "CANCELLED Cancelled: G1 Aton - Cton")));
  EXPECT_EQ(text_at(get("/tickets.pdf"), "/code"), "unknown_ticket");
}

TEST_F(booking_documents, an_event_follows_a_paid_change_a_move_and_a_new_route) {
  auto const id = book(leg(1, "Aton", "Bton") + ',' + leg(2, "Bton", "Cton"));
  auto const direct_with = [&](std::string const& train) {
    return ElementsAre(Pair(id + "-1", "CONFIRMED " + train + " Aton - Cton"),
                       Pair(id + "-2", "CANCELLED Cancelled: G2 Bton - Cton"));
  };
  auto const before = updated_events();
  auto const unpaid = hold_change({id + "-1", id + "-2"}, leg(3));
  EXPECT_EQ(content_of(get("/calendar.ics?lang=en")).events, before);
  auto const second = pay(unpaid);
  EXPECT_THAT(updated_events(), direct_with("G3"));
  EXPECT_THAT(events_of_order(second), ElementsAre(Pair(id + "-1", "CONFIRMED G3 Aton - Cton")));
  dispatch(3, "cancel", R"({"move_to":[")" + departure(1) + "\"]}");
  EXPECT_THAT(updated_events(), direct_with("G2"));
  auto const moved = text_at(get(""), "/journeys/0/legs/0/ticket_ids/0");
  dispatch(2, "cancel");
  EXPECT_THAT(updated_events().at(id + "-1"), HasSubstr("CANCELLED"));
  change({moved}, leg(1));
  EXPECT_THAT(updated_events(), direct_with("G1"));
}

TEST_F(booking_documents, a_passenger_who_changes_alone_gets_an_event_of_their_own) {
  auto const first = book(leg(1), passenger(1) + ',' + passenger(2));
  auto const second = change({first + "-1"}, leg(2));
  EXPECT_EQ(updated_events().at(first + "-1"), "CONFIRMED G1 Aton - Cton");
  refund(first + "-2");
  EXPECT_EQ(updated_events().at(second + "-1"), "CONFIRMED G2 Aton - Cton");
}

TEST_F(booking_documents, invoices_add_up_after_every_kind_of_change_and_never_change) {
  post("admin/promo-codes", R"({"code":"SPRING","percent_off":10})", staff);
  auto const first = book(leg(1, "Aton", "Bton") + ',' + leg(2, "Bton", "Cton"), passenger(1),
                          R"(,"promo_code":"SPRING")");
  EXPECT_EQ(get("/invoices").body, R"({"invoices":[],"can_request":true})");
  ASSERT_EQ(request_invoices().status, 200);
  auto const issued = first_page(get("/invoices.pdf"));
  auto const second = change({first + "-2"}, leg(3, "Bton", "Cton"));
  expect_invoices_to_add_up("a change of one leg");
  auto const third = change({first + "-1", second + "-1"}, leg(2));
  expect_invoices_to_add_up("a change of two orders");
  dispatch(2, "cancel");
  expect_invoices_to_add_up("a cancellation");
  auto const fourth = change({third + "-1"}, leg(1, "Aton", "Bton") + ',' + leg(3, "Bton", "Cton"));
  expect_invoices_to_add_up("a new route");
  refund(fourth + "-2");
  expect_invoices_to_add_up("a refund");
  EXPECT_EQ(first_page(get("/invoices.pdf?number=2026-TEST-000001")), issued);
  EXPECT_THAT(first_page(get("/invoices.pdf?number=2026-TEST-000003")),
              AllOf(HasSubstr(second), HasSubstr(reference)));
  EXPECT_EQ(text_at(get("/invoices.pdf?number=1"), "/field"), "number");
}

TEST_F(booking_documents, the_fee_can_be_invoiced_after_a_refund) {
  refund(book(leg(1)) + "-1");
  EXPECT_EQ(text_at(request_invoices(), "/invoices/0/total/amount"), "200");
  book(leg(2));
  dispatch(2, "cancel");
  EXPECT_EQ(text_at(get("/invoices"), "/can_request"), "false");
  EXPECT_EQ(text_at(request_invoices(), "/code"), "unknown_ticket");
}

}  // namespace
}  // namespace chepiao::test::booking_documents_tests
