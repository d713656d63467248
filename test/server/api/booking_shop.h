#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "test/server/api/contract.h"
#include "test/server/api/shop.h"

namespace chepiao::test {

// A fixture with connecting trains and the railway's fees. Each ride takes 30 minutes, and costs
// 10.00 in second class.
class booking_shop : public testing::Test {
 protected:
  using value = boost::json::value;
  using list = boost::json::array;
  using object = boost::json::object;

  static small_world network() {
    auto out = small_world{};
    auto const add = [&](char const* number, char const* from, char const* to, int hour,
                         std::uint16_t seats = 9) {
      out.add({.number = number,
               .stops = {from, to},
               .classes = {{.code = "second", .seats = seats}, {.code = "first", .seats = 1}},
               .departs_s = hour * 3600});
    };
    add("G1", "Aton", "Bton", 8);
    add("G12", "Bton", "Cton", 10);  // the one of shop::announce_sale()
    add("G2", "Aton", "Bton", 14);
    add("G11", "Bton", "Cton", 9);
    add("G13", "Bton", "Cton", 15);
    add("G21", "Cton", "Dton", 10);
    add("G22", "Cton", "Dton", 11, 2);
    add("G31", "Cton", "Aton", 20);
    add("G32", "Bton", "Aton", 14);
    // A line of its own, where G44 overtakes G43 and G47.
    add("G41", "Eton", "Fton", 7);
    add("G42", "Eton", "Fton", 9);
    out.add({.number = "G43",
             .stops = {"Eton", "Fton"},
             .classes = {{.code = "second", .seats = 1}},
             .departs_s = 10 * 3600,
             .segment_s = 100 * 60});
    add("G44", "Eton", "Fton", 11);
    add("G45", "Eton", "Gton", 12);
    add("G46", "Gton", "Fton", 13);
    out.add({.number = "G47",
             .stops = {"Eton", "Fton"},
             .classes = {{.code = "second", .seats = 1}},
             .departs_s = 10 * 3600 + 1800,
             .segment_s = 200 * 60});
    out.rates["first"] = 160'000;
    out.after_sale = rulebook::built_in();
    out.finish();
    return out;
  }
  static sale_limits with_guests(sale_limits::guest_rule rule) {
    auto out = shop::generous();
    out.guest_checkout = rule;
    return out;
  }
  explicit booking_shop(sale_limits::guest_rule guests = sale_limits::guest_rule::on,
                        small_world catalog = network())
      : world{with_guests(guests), std::move(catalog)} {}
  booking_shop(sale_limits const& limits, small_world catalog)
      : world{limits, std::move(catalog)} {}

  // A ride on the whole of that train, by default tomorrow.
  object ride(std::string const& number, int days = 1, char const* place_class = "second") const {
    auto const& run = trains.service_called(number);
    auto const code = [&](call const& stop) { return trains.schedule.find(stop.at)->code; };
    return {{"departure_id", departure(std::to_underlying(run.id), days)},
            {"from", code(run.calls.front())},
            {"to", code(run.calls.back())},
            {"class", place_class}};
  }
  static list list_of(std::vector<object> const& all) { return list(all.begin(), all.end()); }
  object purchase(std::vector<object> const& legs, int party = 1) {
    auto people = list{};
    for (auto i = 0; i < party; ++i) {
      people.push_back(boost::json::parse(passenger(++serial)));
    }
    return {{"legs", list_of(legs)}, {"passengers", people}};
  }

  http_response send(std::string const& method,
                     std::string const& path,
                     object const& body,
                     std::string const& token) {
    auto headers = as(token, "key-" + std::to_string(++serial));
    headers.emplace_back("Content-Type", "application/json");
    return world.connect().request(method, "/api/v1/" + path,
                                   method == "GET" ? "" : boost::json::serialize(body), headers);
  }
  static value accepted(http_response const& response) {
    if (response.status >= 300) throw std::runtime_error{response.body};
    return parsed(response);
  }
  value get(std::string const& path) { return accepted(send("GET", path, {}, buyer)); }
  value post(std::string const& path, object const& body) {
    return accepted(send("POST", path, body, buyer));
  }
  value staff_post(std::string const& path, object const& body = {}) {
    return accepted(send("POST", "admin/" + path, body, staff));
  }
  std::string refusal_of(std::string const& method,
                         std::string const& path,
                         object const& body = {}) {
    return text_at(send(method, path, body, buyer), "/code");
  }

  value pay(value const& order) {
    return post(order_path(order) + "/payments", {{"method", "sandbox"}});
  }
  value buy(std::vector<object> const& legs, int party = 1) {
    return pay(post("orders", purchase(legs, party)));
  }
  value sell_for_cash(std::vector<object> const& legs) {
    staff_post("shifts", {{"opening_float", 0}});
    auto sale = purchase(legs);
    sale["passengers"].at(0).at("name") = "Beth Smith";
    sale["email"] = "walk-in@example.org";
    return staff_post(order_path(staff_post("counter/orders", sale)) + "/payments",
                      {{"method", "counter"}});
  }
  static object change_of(list const& tickets, std::vector<object> const& legs) {
    return {{"ticket_ids", tickets}, {"legs", list_of(legs)}};
  }
  // Makes the change, and pays for it if need be.
  value change(value const& order, object const& body) {
    auto const made = post(booking_path(order) + "/changes", body);
    return at(made, "/status") == "RESERVED" ? pay(made) : made;
  }
  void delay(std::string const& number, int late) {
    staff_post("departures/" + at(ride(number), "/departure_id") + "/delay", {{"minutes", late}});
  }
  void cancel(std::string const& number) {
    staff_post("departures/" + at(ride(number), "/departure_id") + "/cancel");
  }

  static std::string at(value const& in, std::string_view pointer) {
    auto failed = boost::json::error_code{};
    auto const* const found = in.find_pointer(pointer, failed);
    if (found == nullptr) return "absent";
    return found->is_string() ? std::string{found->as_string()} : boost::json::serialize(*found);
  }
  // That field of each element of a list, with spaces between.
  static std::string each_of(value const& in, std::string_view elements, std::string_view field) {
    auto out = std::string{};
    for (auto const& each : in.at_pointer(elements).as_array()) {
      out += (out.empty() ? "" : " ") + at(each, field);
    }
    return out;
  }
  static list tickets_of(value const& order, std::string_view number = "") {
    auto out = list{};
    for (auto const& each : order.at("tickets").as_array()) {
      if (number.empty() || at(each, "/service") == number) out.push_back(each.at("ticket_id"));
    }
    return out;
  }
  static std::string order_path(value const& order) { return "orders/" + at(order, "/order_id"); }
  static std::string booking_path(value const& order) {
    return "bookings/" + at(order, "/reference");
  }
  static std::string alternatives_path(value const& order) {
    return booking_path(order) + "/journeys/" + at(order, "/tickets/0/ticket_id") + "/alternatives";
  }
  static void expect_schema(value const& body, std::string const& name) {
    static auto const kContract = load_contract();
    EXPECT_EQ(difference(kContract, {{"$ref", "#/components/schemas/" + name}}, body), "");
  }

  small_world const trains = network();
  shop world;
  std::string buyer = world.sign_up("buyer");  // the token of get() and post()
  std::string staff = world.hire("staff");
  int serial = 0;
};

}  // namespace chepiao::test
