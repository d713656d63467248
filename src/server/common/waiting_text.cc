#include "server/common/waiting_text.h"

#include "platform/text/json_text.h"
#include "sales/live_catalog/offset_at.h"
#include "server/common/leg_facts_text.h"
#include "server/common/place_class_text.h"
#include "server/common/product_json.h"
#include "server/contract/writer.h"

namespace chepiao::api {
namespace {

void append_wish_leg(std::string& out, wire_names const& names, waiting_wish const& wish) {
  if (wish.leg) {
    return append_leg_facts(out, names, *wish.leg);
  }
  out += ",\"service\":";
  out += names.service_title(wish.departure.service);
  names.append_mode_and_line(out, wish.departure.service);
  out += R"(,"from":{"code":"","name":"","name_en":""},"to":{"code":"","name":"","name_en":""})";
  out += ",\"departs_at\":null";
}

void append_wish(std::string& out,
                 timetable const& schedule,
                 wire_names const& names,
                 order_view const& order,
                 std::size_t index) {
  auto const& wish = order.waits_for->wishes[index];
  auto price = minor_units{};
  for (auto const one : wish.prices) {
    price += one;
  }
  out += "{\"departure_id\":\"";
  append_text(out, wish.departure);
  out += '"';
  append_wish_leg(out, names, wish);
  append_class(out, schedule, wish.place_class);
  out += ",\"standing\":";
  out += json_bool(wish.standing);
  out += ",\"price\":";
  append_money(out, price, order.money);
  out += ",\"ends_at\":";
  append_time(out, wish.closes_at, offset_at(schedule, wish, wish.closes_at));
  if (index < order.outlook.size()) {
    out += ",\"ahead\":";
    append_number(out, order.outlook[index].ahead);
    out += ",\"estimated_permille\":";
    append_number(out, order.outlook[index].permille);
    out += '}';
  } else {
    out += ",\"ahead\":null,\"estimated_permille\":null}";
  }
}

}  // namespace

seconds offset_at(timetable const& schedule, waiting_wish const& wish, instant at) {
  return wish.leg ? offset_at(schedule, wish.leg->from, at) : seconds{0};
}

void append_waiting(std::string& out,
                    timetable const& schedule,
                    wire_names const& names,
                    order_view const& order) {
  auto const& waits = *order.waits_for;
  out += "{\"deposit\":";
  append_money(out, waits.deposit, order.money);
  out += ",\"passengers\":";
  append_number(out, waits.passengers.size());
  out += ",\"ends_at\":";
  append_time(out, waits.ends_at, offset_at(schedule, waits.wishes.front(), waits.ends_at));
  out += ",\"added_trains\":";
  out += json_bool(waits.added_trains);
  contract::writer{out}.optional("product",
                                 product_name_json(waits.passengers.front().offer->product));
  out += ",\"wishes\":[";
  for (auto i = std::size_t{0}; i < waits.wishes.size(); ++i) {
    out += i == 0 ? "" : ",";
    append_wish(out, schedule, names, order, i);
  }
  out += "]}";
}

}  // namespace chepiao::api
