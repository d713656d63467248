#include <string>
#include <utility>

#include <boost/json.hpp>

#include "platform/base/await_result.h"
#include "platform/text/json_members.h"
#include "server/compat12306/endpoints.h"
#include "server/compat12306/order_reading.h"
#include "server/compat12306/told.h"

// What became of waiting.

namespace chepiao::api::wire12306 {
namespace {

namespace json = boost::json;

bool still_waits(json::object const& order) {
  auto const status = string_at(order, "status");
  return status == "INIT" || status == "PAID";
}

json::object need_of(json::object const& wish) {
  auto const& from = wish.at("from").get_object();
  auto const& to = wish.at("to").get_object();
  auto const departs = string_at(wish, "departs_at");
  return {{"board_train_code", string_at(wish, "service")},
          {"from_station_name", string_at(from, "name")},
          {"to_station_name", string_at(to, "name")},
          {"train_date", date_of(departs)},
          {"start_time", clock_of(departs)},
          {"seat_name", string_at(wish, "class_name")}};
}

json::object waiting_order_of(json::object const& order) {
  auto const& waits = order.at("waits_for").get_object();
  auto needs = json::array{};
  for (auto const& wish : waits.at("wishes").get_array()) {
    needs.push_back(need_of(wish.get_object()));
  }
  auto people = json::array{};
  for (auto const& ticket : order.at("tickets").get_array()) {
    people.push_back(
        json::object{{"passenger_name", string_at(ticket.at("passenger").get_object(), "name")}});
  }
  auto const status = string_at(order, "status");
  auto const placed = string_at(order, "created_at");
  auto const ends = string_at(waits, "ends_at");
  return {{"reserve_no", string_at(order, "order_id")},
          {"sequence_no", string_at(order, "order_id")},
          {"status_name", name_of_status(status)},
          {"status_code", status},
          {"reserve_time", date_of(placed) + ' ' + clock_of(placed)},
          {"realize_limit_time", date_of(ends) + ' ' + clock_of(ends)},
          {"prepay_amount", price_of(waits.at("deposit").get_object())},
          {"ticket_price", price_of(order.at("total").get_object())},
          {"refundable", status == "PAID"},
          {"needs", std::move(needs)},
          {"passengers", std::move(people)}};
}

std::string number_in(asked const& a) {
  return std::string{a.has("reserve_no") ? a["reserve_no"] : a["sequence_no"]};
}

// A request that still waits has no tickets to name its passengers. Blocks.
result<void> add_waiting_passengers(desk const& d, json::object& listed) {
  auto const id = parse_order_id(string_at(listed, "reserve_no")).value_or(order_id{});
  auto const order =
      TRY(await_result<order_view>([&](auto done) { d.c.sales.find_order(id, std::move(done)); }));
  auto& people = listed["passengers"].emplace_array();
  for (auto i = std::size_t{0}; order.waits_for && i < order.waits_for->passengers.size(); ++i) {
    if (auto const who = d.c.accounts.find(order.waits_for->passengers[i].passenger, id)) {
      people.push_back(
          json::object{{"passenger_name", who->name}, {"passenger_id_no", who->masked_number}});
    }
  }
  return {};
}

void respond_with_passengers(desk const& d, reply_to reply, json::array page, bool more) {
  on_reader(d, std::move(reply), [&d, page = std::move(page), more](reply_to const& to) mutable {
    for (auto& each : page) {
      if (auto const added = add_waiting_passengers(d, each.get_object()); !added) {
        return to->respond(refused(added.error()));
      }
    }
    respond_with_orders(*to, {{"flag", true}, {"list", std::move(page)}}, more);
  });
}

void tell_waiting_orders(desk const& d, asked const& a, reply_to reply, bool waiting) {
  auto first = std::string{a["query_start_date"]};
  auto then = [&d, reply, waiting, first, last = std::string{a["query_end_date"]},
               index = std::string{a["page_no"]}](json::array const& all, bool more) {
    auto out = json::array{};
    for (auto const& each : all) {
      auto const& order = each.get_object();
      auto const made = date_of(string_at(order, "created_at"));
      if (!order.at("waits_for").is_null() && still_waits(order) == waiting &&
          is_within(made, first, last)) {
        out.push_back(waiting_order_of(order));
      }
    }
    if (waiting && !out.empty()) {
      return respond_with_passengers(d, reply, page_of(out, index), more);
    }
    respond_with_orders(*reply, {{"flag", true}, {"list", page_of(out, index)}}, more);
  };
  read_orders(d, a, {.orders_max = kOrdersReadMax, .first_day = first}, std::move(reply),
              std::move(then));
}

}  // namespace

void waiting_orders(desk const& d, asked const& a, reply_to reply) {
  tell_waiting_orders(d, a, std::move(reply), true);
}

void waited_orders(desk const& d, asked const& a, reply_to reply) {
  tell_waiting_orders(d, a, std::move(reply), false);
}

void may_stop_waiting(desk const& d, asked const& a, reply_to reply) {
  d.v1(a.request(), {.operation = "GET /api/v1/orders/{id}", .captures = {number_in(a)}},
       [reply = std::move(reply)](inner_answer const& got) {
         reply->respond(got.is_good()
                            ? told(json::object{{"flag", still_waits(got.body.get_object())}})
                            : got.raw);
       });
}

void stop_waiting(desk const& d, asked const& a, reply_to reply) {
  auto const id = number_in(a);
  d.v1(a.request(),
       {.operation = "POST /api/v1/orders/{id}/cancel", .captures = {id}, .key = "cancel-" + id},
       [reply = std::move(reply)](inner_answer const& got) {
         reply->respond(got.is_good() ? told(json::object{{"flag", true}}) : got.raw);
       });
}

}  // namespace chepiao::api::wire12306
